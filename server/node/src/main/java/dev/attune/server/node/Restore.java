package dev.attune.server.node;

import dev.attune.access.Role;
import dev.attune.consensus.StateMachine;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.model.os.PrivatePaths;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.FileTree;
import dev.attune.server.datadir.NodeIdentity;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.membership.ClusterBootstrap;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.SigningKey;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.RestoreHold;
import dev.attune.services.base.cluster.RestoreService;
import dev.attune.services.delivery.rollouts.OpenVotes;
import dev.attune.services.files.secrets.MissingKeyScanner;
import dev.attune.services.files.secrets.SecretKeys;
import dev.attune.services.node.upgrade.StoredLevel;
import dev.attune.services.notify.delivery.NotificationKeys;
import dev.attune.storage.revisions.MvRevisionStore;
import dev.attune.storage.revisions.RevisionOptions;
import dev.attune.storage.snapshot.CheckedSnapshotReader;
import dev.attune.storage.snapshot.DamagedSnapshotException;
import dev.attune.storage.snapshot.SnapshotFiles;
import dev.attune.storage.snapshot.SnapshotHeader;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the data directory for a member of a new cluster from a backup (O2). Data and revisions are preserved. The
 * identity and members are new, so that neither nodes nor clients mistake it for the old cluster.
 *
 * <p>Each member of a multi-node cluster is restored from the same file with the same peer list. Every change to the
 * backup is derived from these, so the members start with equal states (G8). The first leader then chooses the cluster
 * id, which must differ if the same backup is restored again.
 */
public final class Restore {
    private static final int PREDECESSORS_MAX = 8;

    private Restore() {}

    /**
     * What the operator has chosen.
     *
     * @param hold whether notifications wait until the restore is accepted
     * @param keyFile the encryption keys of the backup's cluster; null if none are given
     * @param withoutKeys whether to restore secrets that cannot be decrypted
     */
    public record Choices(boolean hold, @Nullable Path keyFile, boolean withoutKeys) {}

    /**
     * The result of a restore.
     *
     * @param from the id of the backup's cluster
     * @param clusterId the id of the new cluster; empty if its first leader will choose it
     * @param revision the newest revision, including the writes for the new identity and the aborts of open votes
     */
    public record Restored(String from, String clusterId, long revision) {

        /** Returns the line that reports the restore. */
        public String describe() {
            return "restored revision " + revision + " of cluster " + from + " as new cluster "
                    + (clusterId.isEmpty() ? "(gets its id at startup)" : clusterId);
        }
    }

    /**
     * Verifies the whole backup, then restores it. The identity is written last, so that an unfinished directory is
     * never used.
     *
     * @throws AttuneException FAILED_PRECONDITION if the data directory is not empty
     * @throws DamagedSnapshotException if the backup is corrupt; nothing is created then
     */
    public static Restored into(NodeOptions options, Path backup) throws IOException {
        return into(options, backup, new Choices(false, null, false));
    }

    /** Also fails with {@code FAILED_PRECONDITION} if the backup has secrets that the chosen keys do not decrypt. */
    public static Restored into(NodeOptions options, Path backup, Choices choices) throws IOException {
        Path directory = options.dataDirectory();
        requireEmpty(directory);
        SnapshotHeader header = verified(backup);
        if (options.isWitness()) {
            PrivatePaths.createDirectories(directory);
            return witness(options, header);
        }
        boolean made = !Files.isDirectory(directory);
        PrivatePaths.createDirectories(directory);
        boolean done = false;
        try {
            Restored restored = write(options, backup, header, choices);
            done = true;
            return restored;
        } finally {
            if (!done) clear(directory, made);
        }
    }

    private static void requireEmpty(Path directory) throws IOException {
        if (!Files.exists(directory)) return;
        try (Stream<Path> found = Files.list(directory)) {
            if (found.anyMatch(each -> !isLostAndFound(directory, each)))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        directory + " is not empty; a backup is restored into an empty data directory only, so that"
                                + " nothing is overwritten. Start without a restore, or give another --data-dir.");
        }
    }

    /** The root of a new ext4 volume contains this directory, which only root may read. */
    private static boolean isLostAndFound(Path directory, Path entry) {
        return entry.equals(directory.resolve("lost+found"));
    }

    private static SnapshotHeader verified(Path backup) throws IOException {
        try (CheckedSnapshotReader reader = SnapshotFiles.readOnly(backup)) {
            reader.verify();
            if (reader.header().index() < 1) throw new DamagedSnapshotException(backup + " holds no data");
            return reader.header();
        } catch (DamagedSnapshotException e) {
            throw new DamagedSnapshotException(backup + ": " + e.getMessage());
        }
    }

    private static Restored write(NodeOptions options, Path backup, SnapshotHeader header, Choices choices)
            throws IOException {
        String networkId = networkId(options, header);
        String clusterId = options.peers().size() > 1 ? "" : UUID.randomUUID().toString();
        Path directory = options.dataDirectory();

        long revision;
        try (Store store =
                        Store.open(MvRevisionStore.open(DataDirectory.state(directory), RevisionOptions.defaults()));
                CheckedSnapshotReader content = SnapshotFiles.readOnly(backup)) {
            store.restore(content);
            NodeIdentity.requireSupported(backup.toString(), DataFormat.read(range -> read(store, range)));
            installKeys(store, options, choices);
            long index = store.appliedIndex() + 1;
            Operation holding = new RestoreHold(store.revision(), choices.hold(), 0).store();
            CommandResult done =
                    store.apply(index, new Command.Mutate(null, newIdentity(store, options, clusterId, holding)));
            if (done.error() != null) throw new IOException("the new identity was refused: " + done.message());
            store.commit();
            for (Operation each : OpenVotes.listAborts(range -> read(store, range))) {
                CommandResult aborted = store.apply(++index, new Command.Mutate(null, each));
                if (aborted.error() != null)
                    throw new IOException("a rollout could not be stopped: " + aborted.message());
                store.commit();
            }
            try (Store.Frozen frozen = store.freeze()) {
                LogStart.seed(options, new Frozen(frozen), Math.max(1, header.term()));
            }
            revision = store.revision();
        }
        new NodeIdentity(options.id(), networkId, options.consensus().engine(), false, true).write(directory);
        return new Restored(header.clusterId(), clusterId, revision);
    }

    private static void installKeys(Store store, NodeOptions options, Choices choices) throws IOException {
        Path given = choices.keyFile();
        SecretKeys keys = given == null ? SecretKeys.none() : SecretKeys.read(given);
        if (given != null && keys.fingerprints().isEmpty())
            throw new IOException(given + " does not exist, or has no encryption key");
        Set<String> missing = MissingKeyScanner.findMissing(
                range -> read(store, range), List.of(SigningKey.all(), NotificationKeys.CHANNELS), keys);
        if (!missing.isEmpty() && !choices.withoutKeys())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The backup has secrets that need the encryption key " + String.join(", ", missing)
                            + (given == null ? "" : ", and no key in " + given + " decrypts them")
                            + ". Pass the file secret-keys of the old cluster with --restore-keys. To restore although"
                            + " nobody can read these secrets, pass --restore-without-keys.");
        Path file = DataDirectory.secretKeys(options.dataDirectory());
        if (given != null) PrivateFile.write(file, keys.format());
        else if (missing.isEmpty() && options.peers().size() <= 1) SecretKeyFile.create(file);
    }

    /** A witness has no data to restore, and needs only the identity of its cluster. */
    private static Restored witness(NodeOptions options, SnapshotHeader header) throws IOException {
        String networkId = networkId(options, header);
        new NodeIdentity(options.id(), networkId, options.consensus().engine(), true, false)
                .write(options.dataDirectory());
        return new Restored(header.clusterId(), "", 0);
    }

    /** Returns a network id that differs from the old cluster's, even with the same addresses. */
    private static String networkId(NodeOptions options, SnapshotHeader header) {
        if (options.peers().isEmpty()) return UUID.randomUUID().toString();
        return named(DataDirectory.describeInitialCluster(options) + " from " + header.clusterId() + " at "
                + header.index());
    }

    private static String named(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Removes the old members; the new ones announce themselves. Tokens stay, and a given one is added unless it was revoked. */
    private static Operation newIdentity(Store store, NodeOptions options, String clusterId, Operation holding) {
        List<Operation> changes = new ArrayList<>(List.of(holding));
        changes.add(Operation.Put.of(RestoreService.PREDECESSORS, predecessors(store)));
        changes.add(Operation.Delete.of(RestoreService.ACCEPTED));
        changes.add(
                clusterId.isEmpty()
                        ? Operation.Delete.of(ClusterBootstrap.CLUSTER_ID)
                        : Operation.Put.of(ClusterBootstrap.CLUSTER_ID, Bytes.utf8(clusterId)));
        // The level of old data may be known only from its member records.
        changes.add(StoredLevel.put(StoredLevel.read(range -> read(store, range))));
        read(store, KeyRange.prefix(Member.folder())).forEach(each -> changes.add(Operation.Delete.of(each.key())));
        Optional<String> token = options.administratorToken();
        // Without a clock: the record must be the same on all members.
        token.map(text -> TokenService.record(text, TokenRecord.RESTORE, Role.ADMIN, 0, 0))
                .filter(record ->
                        read(store, KeyRange.key(record.revocationKey())).isEmpty())
                .filter(record -> !isPermanentAdministrator(store, record.key()))
                .ifPresent((TokenRecord record) -> changes.add(Operation.Put.of(record.key(), record.value())));
        return new Operation.Txn(List.of(), changes, List.of());
    }

    private static boolean isPermanentAdministrator(Store store, Bytes key) {
        return read(store, KeyRange.key(key)).stream()
                .map(found -> TokenRecord.of(key, found.value()))
                .anyMatch(token -> token.role() == Role.ADMIN && token.expiresMillis() == 0);
    }

    /** Returns the id of the backup's cluster, followed by the latest of its own predecessors. */
    private static Bytes predecessors(Store store) {
        return Bytes.utf8(Stream.of(ClusterBootstrap.CLUSTER_ID, RestoreService.PREDECESSORS)
                .flatMap(key -> read(store, KeyRange.key(key)).stream())
                .flatMap(found -> Stream.of(found.value().toUtf8().split(",", -1)))
                .limit(PREDECESSORS_MAX)
                .collect(Collectors.joining(",")));
    }

    private static List<KeyValue> read(Store store, KeyRange range) {
        return read(store, Operation.Range.of(range));
    }

    private static List<KeyValue> read(Store store, Operation.Range range) {
        return ((OperationResult.Range) Objects.requireNonNull(store.read(range).result())).keyValues();
    }

    private static void clear(Path directory, boolean whole) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path each : entries.toList()) if (!isLostAndFound(directory, each)) FileTree.delete(each);
        }
        if (whole) Files.delete(directory);
    }

    private record Frozen(Store.Frozen frozen) implements StateMachine.Frozen {
        @Override
        public long index() {
            return frozen.index();
        }

        @Override
        public void writeTo(java.io.OutputStream out) throws IOException {
            frozen.writeTo(out);
        }

        @Override
        public void close() {
            // Its creator closes it.
        }
    }
}

package dev.attune.server.datadir;

import dev.attune.consensus.BufferSizes;
import dev.attune.model.os.PrivatePaths;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.cluster.Member;
import dev.attune.storage.revisions.DamagedStoreException;
import dev.attune.storage.revisions.MvRevisionStore;
import dev.attune.storage.revisions.RevisionOptions;
import dev.attune.store.DamagedStateException;
import dev.attune.store.RevisionStore;
import dev.attune.store.Store;
import dev.attune.store.StoreOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's data directory: its identity, log, log snapshots, state, and the first administrator token. */
public final class DataDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
    private static final String MEMBERS = "members";

    private final Path directory;
    private final NodeIdentity identity;

    private DataDirectory(Path directory, NodeIdentity identity) {
        this.directory = directory;
        this.identity = identity;
    }

    /** Opens or creates the directory. Refuses one that belongs to another member, engine or kind of member. */
    public static DataDirectory open(NodeOptions options) throws IOException {
        Path directory = options.dataDirectory();
        PrivatePaths.createDirectories(directory);
        NodeIdentity identity;
        if (NodeIdentity.exists(directory)) {
            identity = NodeIdentity.read(directory);
            if (!identity.member().equals(options.id()))
                throw new IOException(directory + " belongs to member " + identity.member() + " (this node is "
                        + options.id() + "; give --id " + identity.member() + " or another --data-dir)");
            requireEngine(directory, identity.engine(), options.consensus().engine());
            requireKind(directory, identity, options);
            if (!identity.begun() && options.joining().isPresent()) {
                // An earlier attempt to join, perhaps another cluster, ended before the node started its log.
                identity = make(options);
            }
        } else {
            identity = make(options);
        }
        return new DataDirectory(directory, identity);
    }

    /** Opens the directory of a node that has run before, without changing it. */
    public static DataDirectory existing(Path directory) throws IOException {
        if (!NodeIdentity.exists(directory))
            throw new IOException(directory + " is not the data directory of a node, or you may not read it");
        return new DataDirectory(directory, NodeIdentity.read(directory));
    }

    public NodeIdentity identity() {
        return identity;
    }

    private static NodeIdentity make(NodeOptions options) throws IOException {
        Path directory = options.dataDirectory();
        Optional<NodeOptions.Joining> joining = options.joining();
        // A later start does not join again, so it needs these addresses if the state has not been replicated yet.
        if (joining.isPresent())
            new MemberFile(directory.resolve(MEMBERS)).write(joining.get().members());
        NodeIdentity identity = new NodeIdentity(
                options.id(),
                newNetworkId(options),
                options.consensus().engine(),
                options.isWitness(),
                joining.filter(NodeOptions.Joining::returning).isPresent());
        identity.write(directory);
        return identity;
    }

    /** Returns whether the member that owns this directory has participated in a cluster. */
    public static boolean hasBegun(Path directory) throws IOException {
        return NodeIdentity.exists(directory) && NodeIdentity.read(directory).begun();
    }

    private static void requireEngine(Path directory, Engine made, Engine asked) throws IOException {
        if (made == asked) return;
        throw new IOException(directory + " was made with --consensus " + made + " and this start asks for " + asked
                + ". One engine cannot read the other's log. Start with --consensus " + made + "; or, to move the whole"
                + " cluster: take a snapshot of it (GET /api/v1/cluster/snapshot), stop it, and start new nodes in empty"
                + " data directories with --consensus " + asked + " --restore FILE.");
    }

    private static void requireKind(Path directory, NodeIdentity made, NodeOptions options) throws IOException {
        if (made.witness() == options.isWitness()) return;
        throw new IOException(
                made.witness()
                        ? directory + " is a witness's, which votes and keeps no data; start it with --witnesses "
                                + made.member()
                        : directory + " is of a node that keeps the data, so it cannot be a witness. Start it without"
                                + " --witnesses; or take it out of the cluster and join as another node.");
    }

    /** Members of a new cluster derive the same id from the same peer list. A single node gets a random one. */
    private static String newNetworkId(NodeOptions options) {
        if (options.joining().isPresent()) return options.joining().get().networkId();
        List<Member> peers = options.peers();
        if (peers.isEmpty()) return UUID.randomUUID().toString();
        return UUID.nameUUIDFromBytes(describeInitialCluster(options).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /**
     * Returns the settings that the members of a new cluster must share. With different peers or quorums, they refuse
     * each other.
     */
    public static String describeInitialCluster(NodeOptions options) {
        String peers = peerList(options.peers());
        if (!options.consensus().witnesses().isEmpty())
            peers += " with witnesses " + options.consensus().witnesses();
        String named = peers;
        return options.consensus()
                .quorums()
                .map(quorums -> named + " by " + quorums)
                .orElse(named);
    }

    /** Returns the same text for the same members, in any order. */
    private static String peerList(List<Member> peers) {
        return peers.stream()
                .map(each -> each.id() + "=" + each.peerAddress())
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Returns the file with the encryption keys for secrets. */
    public Path secretKeys() {
        return secretKeys(directory);
    }

    /** Returns the file of the encryption keys in a directory that is not open. */
    public static Path secretKeys(Path directory) {
        return directory.resolve("secret-keys");
    }

    public String networkId() {
        return identity.networkId();
    }

    /** Returns whether this member has participated in a cluster before. */
    public boolean hasBegun() {
        return identity.begun();
    }

    /** Records that this member now participates in a cluster. */
    public void begin() throws IOException {
        if (!identity.begun())
            new NodeIdentity(identity.member(), identity.networkId(), identity.engine(), identity.witness(), true)
                    .write(directory);
    }

    /** Makes versions below this format refuse the directory. Call it after {@link #begin}. */
    public void raiseFormat(int format) throws IOException {
        if (format > identity.format())
            new NodeIdentity(
                            identity.member(),
                            identity.networkId(),
                            identity.engine(),
                            identity.witness(),
                            true,
                            format)
                    .write(directory);
    }

    /** Returns the directory of the engine's log and log snapshots. */
    public Path log() {
        return log(directory, identity.engine());
    }

    public static Path log(Path directory, Engine engine) {
        return directory.resolve(engine.toString());
    }

    public static Path state(Path directory) {
        return directory.resolve("state");
    }

    /** Returns the file with the other members' addresses, for a node that has no state to read them from. */
    public Path members() {
        return directory.resolve(MEMBERS);
    }

    public Path tokenFile() {
        return tokenFile(directory);
    }

    public static Path tokenFile(Path directory) {
        return directory.resolve("admin-token");
    }

    /** Opens the stored state. A corrupt one is deleted, because the log and its snapshots can rebuild it. */
    public Store openStore() throws IOException {
        Path state = state(directory);
        try {
            return openStore(state);
        } catch (DamagedStoreException | DamagedStateException e) {
            LOG.warn("event=state-rebuilt reason=\"{}\"", e.getMessage());
            MvRevisionStore.delete(state);
            return openStore(state);
        }
    }

    private static Store openStore(Path state) throws IOException {
        RevisionStore revisions = MvRevisionStore.open(state, RevisionOptions.defaults());
        try {
            return Store.open(
                    revisions, StoreOptions.withRecentBytes(BufferSizes.scaleToHeap(StoreOptions.RECENT_BYTES)));
        } catch (RuntimeException e) {
            revisions.close();
            throw e;
        }
    }
}

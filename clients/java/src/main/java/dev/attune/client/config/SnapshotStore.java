package dev.attune.client.config;

import dev.attune.model.Bytes;
import dev.attune.model.TokenForms;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.os.DirectorySync;
import dev.attune.model.os.PrivatePaths;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The offline cache of one subscription: the three newest snapshots, each complete, signed and readable only by its
 * owner (guarantee S4). A file is fsynced and then renamed into place, so a crash leaves the earlier ones intact.
 *
 * <p>The signature is an HMAC keyed with the client's token, so someone who can write to the directory but lacks the
 * token cannot make the application start with other values. An identity token rotates, so its issuer and subject are
 * the key. They are not secret, and only the directory's permissions protect such a cache.
 */
final class SnapshotStore {
    static final int GENERATIONS = 3;

    private static final byte[] MAGIC = "ATTUNES2".getBytes(StandardCharsets.US_ASCII);
    private static final int SIGNATURE_LENGTH = 32;
    private static final String ALGORITHM = "HmacSHA256";
    private static final long BYTES_MAX = 256L << 20;
    private static final String SUFFIX = ".snapshot";
    private static final int PLACE_LENGTH_MAX = 180;
    // A dot and sixteen digits.
    private static final int REVISION_LENGTH = 17;
    private static final String STAGED = ".staged";
    private static final String FAILED = "failed";
    // The longest deadline of a rollout. Anything older was decided while this process was down.
    private static final long STAGED_MILLIS_MAX = 7L * 24 * 3600 * 1000;
    private static final System.Logger LOG = System.getLogger(SnapshotStore.class.getName());

    // The label with the application's version. It is ignored, because other versions read the same configuration.
    private static final String VERSION = "service.version";
    private static final Pattern FIRST_NAMES = Pattern.compile("[0-9a-f]{8}");

    private final Path directory;
    private final InstanceSpec instance;
    private final List<String> files;
    private final Supplier<@Nullable String> secret;
    // The name prefix of all snapshots of these files in this environment, application and overlay, with any labels.
    private final String anyLabels;
    private final String name;
    private final String stagedName;
    private volatile @Nullable String signedWith;

    /** @param secret supplies the signing secret, and is called each time; it returns null to sign without a secret */
    SnapshotStore(Path directory, Supplier<@Nullable String> secret, InstanceSpec instance, List<String> files) {
        this.directory = directory;
        this.secret = secret;
        this.instance = instance;
        this.files = List.copyOf(files);
        Map<String, String> labels = new TreeMap<>(instance.labels());
        labels.remove(VERSION);
        labels.remove(FlagSources.LABEL);
        labels.remove(ProfileFiles.LABEL);
        this.anyLabels = place() + hash(String.join("\n", files) + "\n\n" + instance.dataCentre(), 4) + "~";
        this.name = anyLabels + hash(labels.toString(), 4);
        // Each instance votes for itself, also when several share a directory.
        this.stagedName = anyLabels + hash(instance.id(), 8) + ".";
    }

    private String place() {
        String place = instance.environment() + "~" + instance.application() + "~" + instance.cluster() + "~";
        // File systems limit names to 255 bytes.
        return place.length() <= PLACE_LENGTH_MAX ? place : "long~" + hash(place, 16) + "~~";
    }

    private static String hash(String text, int bytes) {
        return HexFormat.of().formatHex(sha256(text.getBytes(StandardCharsets.UTF_8)), 0, bytes);
    }

    private static String toKey(@Nullable String secret) {
        return secret == null ? "" : TokenForms.toStableForm(secret);
    }

    /** Returns whether the last file was signed with a token that has since been replaced. */
    boolean isSignedWithFormer() {
        String last = signedWith;
        return last != null && !last.equals(toKey(secret.get()));
    }

    /**
     * A cached snapshot.
     *
     * @param savedMillis when it was received from the server, in epoch milliseconds
     */
    record Saved(String clusterId, long savedMillis, ConfigUpdate state) {}

    /**
     * A state that this instance has accepted, and whose rollout is not decided yet.
     *
     * @param step the step of the rollout when the state was written
     */
    record Staged(long rollout, long step, Saved saved) {}

    /** Saves a snapshot, unless it is recorded as failed. */
    void save(Saved saved) throws IOException {
        if (findFailure(saved).isPresent()) return;
        write(name, fileOf(saved.state().revision()), encoded(new Encoder(4096), saved));
        List<Path> all = withSuffix(name + ".", SUFFIX);
        // Revisions order only the files of one cluster. A restored cluster continues at a lower revision.
        String written = revisionOf(fileOf(saved.state().revision()));
        for (Path each : withSuffix(anyLabels, SUFFIX)) {
            if (revisionOf(each).compareTo(written) <= 0) continue;
            Optional<String> cluster = readClusterId(each);
            if (cluster.equals(Optional.of(saved.clusterId()))) continue;
            all.remove(each);
            if (cluster.isPresent()) Files.deleteIfExists(each);
        }
        for (int i = GENERATIONS; i < all.size(); i++) Files.deleteIfExists(all.get(i));
    }

    /** Returns empty for a file that is corrupt or was written with another token. */
    private Optional<String> readClusterId(Path file) {
        try {
            return Optional.of(new Decoder(body(label(file), file)).text());
        } catch (IOException | MalformedException unreadable) {
            return Optional.empty();
        }
    }

    private static String revisionOf(Path file) {
        return file.getFileName().toString().substring(label(file).length());
    }

    /** Removes the snapshot of one revision, if it was saved. */
    void discard(long revision) throws IOException {
        Files.deleteIfExists(fileOf(revision));
    }

    private Path fileOf(long revision) {
        return directory.resolve(String.format(Locale.ROOT, "%s.%016x%s", name, revision, SUFFIX));
    }

    /** Records that these releases failed on this instance, in place of any earlier failure. */
    void saveFailure(Saved failed, String reason) throws IOException {
        write(
                FAILED,
                failureFile(),
                new Encoder().text(identify(failed)).text(reason).toArray());
    }

    /** Returns why exactly these releases failed on this instance; empty if no such failure is recorded. */
    Optional<String> findFailure(Saved state) {
        if (!Files.exists(failureFile())) return Optional.empty();
        try {
            Decoder in = new Decoder(body(FAILED, failureFile()));
            return in.text().equals(identify(state)) ? Optional.of(in.text()) : Optional.empty();
        } catch (IOException | MalformedException e) {
            LOG.log(System.Logger.Level.DEBUG, "ignored: " + failureFile(), e);
            return Optional.empty();
        }
    }

    /** Replaces the signed record of one kind. Instances with the same files and labels share it, whatever their ids. */
    void saveRecord(String kind, byte[] body) throws IOException {
        write(name + kind, recordFile(kind), body);
    }

    /** Returns empty if there is no such record, or if it is corrupt or was written with another token. */
    <T> Optional<T> findRecord(String kind, Function<Decoder, T> reader) {
        try {
            return Optional.of(reader.apply(new Decoder(body(name + kind, recordFile(kind)))));
        } catch (IOException | MalformedException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    void deleteRecord(String kind) throws IOException {
        Files.deleteIfExists(recordFile(kind));
    }

    private Path recordFile(String kind) {
        return directory.resolve(name + "." + kind);
    }

    Path failureFile() {
        return directory.resolve(stagedName + FAILED);
    }

    /** Returns a digest of the cluster and the releases, which does not depend on the revision. */
    static String identify(Saved saved) {
        StringBuilder releases = new StringBuilder(saved.clusterId());
        for (FileContent file : saved.state().files()) {
            releases.append('\n').append(file.cluster() + "/" + file.file() + "@" + file.release());
            file.layers().forEach(layer -> releases.append(' ').append(layer.file() + "@" + layer.release()));
        }
        return hash(releases.toString(), 16);
    }

    static byte[] encoded(Encoder payload, Saved saved) {
        payload.text(saved.clusterId()).varint(saved.savedMillis());
        return ConfigCodec.write(payload, saved.state()).toArray();
    }

    /** Writes and fsyncs an accepted state, so that it survives a crash of the process or the host (guarantee R3). */
    void stage(Staged staged) throws IOException {
        Encoder payload = new Encoder(4096).varint(staged.rollout()).varint(staged.step());
        write(stagedName, stagedFile(staged.rollout()), encoded(payload, staged.saved()));
    }

    private Path stagedFile(long rollout) {
        return directory.resolve(stagedName + rollout + STAGED);
    }

    /** Removes what was staged for a rollout, if anything was. */
    void unstage(long rollout) throws IOException {
        Files.deleteIfExists(stagedFile(rollout));
    }

    /** Returns the staged states that are intact and have not expired, and deletes the others. */
    List<Staged> staged(long nowMillis) {
        List<Staged> found = new ArrayList<>();
        try {
            for (Path each : withSuffix(stagedName, STAGED)) {
                try {
                    Decoder in = new Decoder(body(stagedName, each));
                    Staged one = new Staged(in.varint(), in.varint(), read(in));
                    if (nowMillis - one.saved().savedMillis() < STAGED_MILLIS_MAX) found.add(one);
                    else Files.deleteIfExists(each);
                } catch (MalformedException | IllegalArgumentException e) {
                    LOG.log(System.Logger.Level.WARNING, "removed: " + each + ": " + e.getMessage());
                    Files.deleteIfExists(each);
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "staged states unreadable: " + directory, e);
        }
        return found;
    }

    /** @param label is included in the signature, so that a file of another kind or instance cannot be substituted */
    private void write(String label, Path target, byte[] body) throws IOException {
        signedWith = toKey(secret.get());
        makeDirectory();
        Path temporary = PrivatePaths.createTempFile(directory, name + ".", ".tmp");
        try {
            try (FileChannel out = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                for (byte[] part : List.of(MAGIC, signature(label, body), body)) {
                    ByteBuffer buffer = ByteBuffer.wrap(part);
                    while (buffer.hasRemaining()) out.write(buffer);
                }
                out.force(true);
            }
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
        syncDirectory();
    }

    /** Throws if the directory cannot be created or written. */
    void requireWritable() throws IOException {
        makeDirectory();
        Files.delete(PrivatePaths.createTempFile(directory, name + ".", ".tmp"));
    }

    void warnOfUnwritable(IOException cause) {
        LOG.log(
                System.Logger.Level.WARNING,
                "the offline cache in " + directory + " cannot be written (" + cause
                        + "), so the next start needs a node. Make it writable (in Kubernetes, with fsGroup), or choose"
                        + " another directory with attune.start.directory or snapshotDirectory");
    }

    private void makeDirectory() throws IOException {
        if (Files.isDirectory(directory)) return;
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) Files.createDirectories(parent);
        PrivatePaths.createDirectories(directory);
    }

    private byte[] signature(String label, byte[] body) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            String shared = "attune local copy\n" + toKey(secret.get());
            mac.init(new SecretKeySpec(shared.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            mac.update(label.getBytes(StandardCharsets.UTF_8));
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    private void syncDirectory() {
        try {
            DirectorySync.fsync(directory);
        } catch (IOException e) {
            // Some systems cannot fsync a directory. The file itself is already on disk.
            LOG.log(System.Logger.Level.DEBUG, "directory not synced", e);
        }
    }

    /**
     * Returns the newest intact snapshot, skipping corrupt ones. If there is none for the current labels, uses one for
     * other labels, because labels rarely select more than a canary (gray) release.
     */
    Optional<Saved> load() {
        List<Path> all = new ArrayList<>();
        try {
            all.addAll(withSuffix(name + ".", SUFFIX));
            newestFirst(withSuffix(anyLabels, SUFFIX)).forEach(all::add);
            // The first format named each file with a single hash of the whole subscription.
            newestFirst(withSuffix(place(), SUFFIX))
                    .filter(SnapshotStore::hasFirstName)
                    .forEach(all::add);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "snapshots unreadable: " + directory, e);
            return Optional.empty();
        }
        for (Path each : new LinkedHashSet<>(all)) {
            try {
                Saved saved = read(new Decoder(body(label(each), each)));
                if (!hasFirstName(each) || fits(saved)) return Optional.of(saved);
            } catch (IOException | MalformedException | IllegalArgumentException e) {
                LOG.log(System.Logger.Level.WARNING, "snapshot passed over: " + each + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Returns whether a snapshot in the first format, which does not name its subscription, can belong to this one. */
    private boolean fits(Saved saved) {
        List<String> clusters = List.of(instance.cluster(), instance.dataCentre(), Coordinate.DEFAULT_CLUSTER);
        Set<String> names = new HashSet<>();
        for (FileContent file : saved.state().files()) {
            names.add(file.file());
            if (!clusters.contains(file.cluster())) return false;
        }
        return files.isEmpty() || names.equals(Set.copyOf(files));
    }

    /** Returns the label of a snapshot file, whose name consists of the label, the revision and the suffix. */
    private static String label(Path copy) {
        String file = copy.getFileName().toString();
        int end = file.length() - SUFFIX.length() - REVISION_LENGTH;
        return end < 0 ? "" : file.substring(0, end);
    }

    private static boolean hasFirstName(Path copy) {
        String label = label(copy);
        String[] parts = label.split("~", -1);
        return parts.length == 4 && FIRST_NAMES.matcher(parts[3]).matches();
    }

    private static Stream<Path> newestFirst(List<Path> copies) {
        return copies.stream()
                .sorted(Comparator.comparing(SnapshotStore::revisionOf).reversed());
    }

    static Saved read(Decoder in) {
        Saved saved = new Saved(in.text(), in.varint(), ConfigCodec.readUpdate(in));
        in.expectEnd();
        if (!saved.state().complete()) throw new MalformedException("not complete");
        return saved;
    }

    /** Verifies the signature of a file and returns the signed part. */
    private byte[] body(String label, Path file) throws IOException {
        // A symbolic link could point anywhere, and this store writes only regular files.
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) throw new MalformedException("not a file");
        long size = Files.size(file);
        if (size < MAGIC.length + SIGNATURE_LENGTH || size > BYTES_MAX)
            throw new MalformedException("size: " + size + " bytes");
        byte[] all = Files.readAllBytes(file);
        int start = MAGIC.length + SIGNATURE_LENGTH;
        if (all.length < start || !Arrays.equals(all, 0, MAGIC.length, MAGIC, 0, MAGIC.length))
            throw new MalformedException("not a snapshot");
        byte[] body = Arrays.copyOfRange(all, start, all.length);
        if (!MessageDigest.isEqual(signature(label, body), Arrays.copyOfRange(all, MAGIC.length, start)))
            throw new MalformedException("signature does not match: damaged, or written under another token");
        return body;
    }

    /** Returns the files with this prefix and suffix, in descending order of their names. */
    private List<Path> withSuffix(String start, String suffix) throws IOException {
        if (!Files.isDirectory(directory)) return List.of();
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> {
                        String each = file.getFileName().toString();
                        return each.startsWith(start) && each.endsWith(suffix);
                    })
                    .sorted(Comparator.comparing(
                                    (Path file) -> file.getFileName().toString())
                            .reversed())
                    .collect(Collectors.toList());
        }
    }

    static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    static String sha256(Bytes bytes) {
        return HexFormat.of().formatHex(sha256(bytes.unsafeArray()));
    }
}

package dev.attune.server.node;

import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.secrets.MissingKeyScanner;
import dev.attune.services.files.secrets.SecretKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code secret-keys} of a node: created for a new single node, and reloaded while the node runs. */
final class SecretKeyFile {
    private static final Logger LOG = LoggerFactory.getLogger(SecretKeyFile.class);

    private final Path file;
    private final SecretKeys keys;
    private volatile Optional<MissingKeyScanner> scanner = Optional.empty();
    private volatile String lastProblem = "";

    private SecretKeyFile(Path file, SecretKeys keys) {
        this.file = file;
        this.keys = keys;
    }

    /** Must be called before the state and the log are opened, whose absence shows that the node is new. */
    static SecretKeyFile open(NodeOptions options, DataDirectory data) throws IOException {
        Path file = data.secretKeys();
        // Members of one cluster need the same keys, and a restored node needs those of its backup.
        boolean newSingleNode = options.peers().size() <= 1
                && options.joining().isEmpty()
                && !data.hasBegun()
                && Files.notExists(data.log())
                && Files.notExists(DataDirectory.state(options.dataDirectory()));
        if (newSingleNode && Files.notExists(file)) {
            create(file);
            LOG.info(
                    "event=secret-key-created file={} advice=\"back it up: secrets cannot be decrypted without it, and"
                            + " backups do not contain it\"",
                    file);
        }
        SecretKeys keys = SecretKeys.read(file);
        if (keys.fingerprints().isEmpty() && (options.joining().isEmpty() || data.hasBegun()))
            LOG.warn(
                    "event=secret-keys-missing file={} advice=\"this node cannot store or serve secrets: copy the file"
                            + " from another node, or create a key with attune secret new-key\"",
                    file);
        return new SecretKeyFile(file, keys);
    }

    static void create(Path file) throws IOException {
        SecureRandom random = new SecureRandom();
        byte[] key = new byte[SecretKeys.KEY_BYTES];
        random.nextBytes(key);
        // A random ID lets the keys of two clusters share one file.
        String line = "k-" + HexFormat.of().toHexDigits(random.nextInt()) + " "
                + Base64.getEncoder().encodeToString(key) + "\n";
        PrivateFile.write(file, line);
    }

    SecretKeys keys() {
        return keys;
    }

    /** Returns whether the node has neither keys nor a file. */
    boolean isAbsent() {
        return keys.fingerprints().isEmpty() && Files.notExists(file);
    }

    /** Writes and loads the keys of another member. */
    void store(String lines) throws IOException {
        if (isAbsent()) PrivateFile.write(file, lines);
        reload();
    }

    /** Loads changed keys. An invalid file leaves the keys as they are. */
    synchronized void reload() {
        try {
            if (keys.reload()) LOG.info("event=secret-keys-reloaded keys={}", String.join(",", keys.fingerprints()));
            lastProblem = "";
        } catch (IOException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)) LOG.warn("event=secret-keys-not-reloaded reason=\"{}\"", problem);
            lastProblem = problem;
        }
    }

    /** Starts to compare the keys with those that current releases need. */
    void startScanning(NodeCore core) {
        MissingKeyScanner started = new MissingKeyScanner(new KeyspaceClient(core.keyspace()), keys);
        scanner = Optional.of(started);
        core.threads().backups().scheduleWithFixedDelay(started::poll, 0, 1, TimeUnit.SECONDS);
    }

    /** Returns why the last reload failed; empty if it succeeded. */
    String problem() {
        return lastProblem;
    }

    List<String> missingKeys() {
        return scanner.map(MissingKeyScanner::missing).orElse(List.of());
    }
}

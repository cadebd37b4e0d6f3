package dev.attune.testkit;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.consensus.MemberId;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.text.TextFile;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A real single-node Attune server in the test's process. The server listens
 * on free loopback ports and stores its data in a temporary directory. Use {@link TestConfig} if a test only needs
 * values.
 */
@SuppressWarnings("deprecation")
public abstract sealed class TestServer implements AutoCloseable permits TestCentre {
    private static final String LEVEL_PROPERTY = "attune.testkit.level";
    // A higher default would change what existing tests see.
    private static final String DEFAULT_LEVEL = "1";
    private static final Duration READY = Duration.ofSeconds(60);

    private final Path directory;
    private final AttuneNode node;
    private final String token;
    private final AttuneClient client;

    TestServer(Path directory, AttuneNode node, String token) {
        this.directory = directory;
        this.node = node;
        this.token = token;
        this.client = AttuneClient.builder()
                .endpoints(endpoint())
                .token(token)
                .snapshotDirectory(null)
                .build();
    }

    /**
     * Starts a server and waits until it is ready. The system property {@code attune.testkit.level} sets its compatibility level, as a
     * number or {@code newest}. The default is level 1, at which a write is published even if an instance rejects it.
     */
    public static TestServer start() throws IOException, InterruptedException {
        String level = System.getProperty(LEVEL_PROPERTY, DEFAULT_LEVEL).strip();
        if (level.equals("newest")) return start(CompatibilityLevel.NEWEST.number());
        if (!level.matches("[0-9]{1,9}"))
            throw new IllegalArgumentException(LEVEL_PROPERTY + ": " + level + " (expected: a number or newest)");
        return start(Integer.parseInt(level));
    }

    /** Starts a server with a compatibility level, such as the one that {@code attune cluster level} shows in production. */
    public static TestServer start(int level) throws IOException, InterruptedException {
        int newest = CompatibilityLevel.NEWEST.number();
        if (level < 0 || level > newest)
            throw new IllegalArgumentException("level: " + level + " (expected: 0.." + newest + ")");
        Path directory = Files.createTempDirectory("attune-test");
        // The consensus engine identifies the members in one process by name, so each needs a unique one.
        String name =
                "test-" + Long.toUnsignedString(ThreadLocalRandom.current().nextLong(), 36);
        NodeOptions options = NodeOptions.single(new MemberId(name), directory.resolve("data"), 0, 0)
                .withFirstLevel(new CompatibilityLevel(level));
        AttuneNode node = AttuneNode.start(options, cause -> {});
        try {
            node.ready().get(READY.toSeconds(), TimeUnit.SECONDS);
            return new TestCentre(directory, node, TextFile.secret("token", Files.readAllBytes(node.tokenFile())));
        } catch (ExecutionException | TimeoutException e) {
            node.close();
            throw new IOException("the server did not start", e);
        }
    }

    /** Returns the address for clients, as {@code host:port}. */
    public String endpoint() {
        return "127.0.0.1:" + node.apiPort();
    }

    /** Returns an administrator token. */
    public String token() {
        return token;
    }

    /** Returns a client with the administrator token. It is closed with the server. */
    public AttuneClient client() {
        return client;
    }

    /** Publishes a file with this content and returns the release number. From level 2, throws if an instance rejects it. */
    public long put(String environment, String application, String file, String text) {
        Coordinate at = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, file);
        return client.files()
                .publish(at, Bytes.utf8(text), "test")
                .join()
                .release()
                .number();
    }

    /** Subscribes to the configuration of an application as instance {@code id}. */
    public Config config(String id, String environment, String application) {
        return client.config(InstanceSpec.of(id, environment, application));
    }

    /** Stops the server and deletes its data. */
    @Override
    public void close() throws IOException {
        client.close();
        node.close();
        List<Path> all;
        try (var paths = Files.walk(directory)) {
            all = paths.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) Files.deleteIfExists(each);
    }
}

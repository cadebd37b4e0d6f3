package dev.attune.testkit;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.testkit.internal.ServerRuntime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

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
    private static final int FIRST_LEVEL_WITH_VOTES = 2;
    private static final int FIRST_LEVEL_WITH_LONG_TIMEOUTS = 4;
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 20;
    // The error code is the same for a freeze or an unresponsive instance, which say nothing about the value.
    private static final Pattern OBJECTION = Pattern.compile(" (rejected|could not apply) the release");

    private final Path directory;
    private final ServerRuntime.Node node;
    private final int level;
    private final AttuneClient client;

    TestServer(Path directory, ServerRuntime.Node node, int level) {
        this.directory = directory;
        this.node = node;
        this.level = level;
        AttuneClient.Builder builder =
                AttuneClient.builder().endpoints(endpoint()).token(token()).snapshotDirectory(null);
        // A busy build machine can exceed the SDK's timeouts.
        if (level >= FIRST_LEVEL_WITH_LONG_TIMEOUTS)
            builder.startTimeout(APPLY_TIMEOUT).callTimeout(APPLY_TIMEOUT);
        this.client = builder.build();
    }

    /**
     * Starts a server and waits until it is ready. The system property {@code attune.testkit.level} sets its compatibility level, as a
     * number or {@code newest}. The default is level 1, at which a write is published even if an instance rejects it.
     */
    public static TestServer start() throws IOException, InterruptedException {
        String level = System.getProperty(LEVEL_PROPERTY, DEFAULT_LEVEL).strip();
        if (level.equals("newest")) return start(AttuneLevel.NEWEST);
        if (!level.matches("[0-9]{1,9}"))
            throw new IllegalArgumentException(LEVEL_PROPERTY + ": " + level + " (expected: a number or newest)");
        return start(Integer.parseInt(level));
    }

    /** Starts a server with a compatibility level: the one that {@code attune cluster level} shows, or {@link AttuneLevel#NEWEST}. */
    public static TestServer start(int level) throws IOException, InterruptedException {
        ServerRuntime runtime = ServerClassLoader.RUNTIME;
        int newest = runtime.newestLevel();
        if (level == AttuneLevel.NEWEST) return start(newest);
        if (level < 0 || level > newest)
            throw new IllegalArgumentException("level: " + level + " (expected: 0.." + newest + ")");
        Path directory = Files.createTempDirectory("attune-test");
        return new TestCentre(directory, runtime.start(directory.resolve("data"), level), level);
    }

    /** Returns the address for clients, as {@code host:port}. */
    public String endpoint() {
        return node.endpoint();
    }

    /** Returns an administrator token. */
    public String token() {
        return node.token();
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

    /**
     * Publishes a file, waits until every connected instance of its application has applied it, and returns the release
     * number. A key that needs a restart keeps its old effect.
     *
     * @throws AssertionError if an instance rejects the file, none reads it, or one has not applied it after a minute
     */
    public long putAndAwait(String environment, String application, String file, String text) {
        Coordinate at = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, file);
        try {
            long release = put(environment, application, file, text);
            awaitApplied(at, release);
            return release;
        } catch (CompletionException e) {
            throw new AssertionError(at + " was not applied: " + requireObjection(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + at, e);
        }
    }

    private void awaitApplied(Coordinate file, long release) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            ServerRuntime.Progress progress = node.readProgress(file, release);
            if (progress.instances() == 0)
                throw new AssertionError(
                        "No connected instance of " + file.application() + " reads " + file
                                + ". Check these names. A Spring test also needs spring.config.import=attune: in its properties.");
            if (!progress.failures().isEmpty())
                throw new AssertionError(file + " was not applied: " + String.join("; ", progress.failures()));
            if (progress.applied() == progress.instances()) return;
            if (System.nanoTime() - startNanos > APPLY_TIMEOUT.toNanos())
                throw new AssertionError(file + " was applied by only " + progress.applied() + " of "
                        + progress.instances() + " instances within " + APPLY_TIMEOUT.toSeconds() + " s");
            Thread.sleep(POLL_MILLIS);
        }
    }

    /**
     * Asserts that an instance rejects this content or fails to apply it, and returns the reason. Other failures, such as
     * a syntax error, are thrown as by {@link #put}. Needs {@linkplain AttuneLevel level} 2 or higher.
     */
    public String assertRefused(String environment, String application, String file, String text) {
        if (level < FIRST_LEVEL_WITH_VOTES)
            throw new IllegalStateException("Instances do not vote at compatibility level " + level
                    + ". Add @AttuneLevel(AttuneLevel.NEWEST) to the test class, or pass a level to TestServer.start.");
        try {
            put(environment, application, file, text);
        } catch (CompletionException e) {
            return requireObjection(e);
        }
        throw new AssertionError("Expected a refusal, but " + environment + "/" + application + "/" + file
                + " was published: no instance rejected it, or none reads it.");
    }

    /** Returns the message of a write that an instance objected to, and rethrows any other failure. */
    private static String requireObjection(CompletionException failure) {
        if (failure.getCause() instanceof AttuneException cause && cause.code() == ErrorCode.FAILED_PRECONDITION) {
            String message = String.valueOf(cause.getMessage());
            if (OBJECTION.matcher(message).find()) return message;
        }
        throw failure;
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

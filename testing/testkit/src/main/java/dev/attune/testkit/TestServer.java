package dev.attune.testkit;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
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
public final class TestServer implements AutoCloseable {
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 20;
    // The error code is the same for a freeze or an unresponsive instance, which say nothing about the value.
    private static final Pattern ACCIDENT = Pattern.compile(" --accept-warning [a-z-]+$");
    private static final Pattern OBJECTION = Pattern.compile(" (rejected|could not apply) the release");

    private final Path directory;
    private final ServerRuntime.Node node;
    private final AttuneClient client;

    private TestServer(Path directory, ServerRuntime.Node node) {
        this.directory = directory;
        this.node = node;
        // A busy build machine can exceed the SDK's default timeouts.
        this.client = AttuneClient.builder()
                .endpoints(endpoint())
                .token(token())
                .snapshotDirectory(null)
                .startTimeout(APPLY_TIMEOUT)
                .callTimeout(APPLY_TIMEOUT)
                .build();
    }

    /** Starts a server and waits until it is ready. */
    public static TestServer start() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("attune-test");
        return new TestServer(directory, ServerClassLoader.RUNTIME.start(directory.resolve("data")));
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

    /** Publishes a file with this content and returns the release number. Throws if an instance rejects it. */
    public long put(String environment, String application, String file, String text) {
        Coordinate at = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, file);
        try {
            return client.files()
                    .publish(at, Bytes.utf8(text), "test")
                    .join()
                    .release()
                    .number();
        } catch (CompletionException e) {
            if (!ACCIDENT.matcher(String.valueOf(e.getMessage())).find()) throw e;
        }
        // A test means what it puts, and only the REST API can say so.
        try {
            return node.putAcceptingAccidents(at, Bytes.utf8(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

    /**
     * Gives a feature flag in the application's {@code flags.json} one value for all users, and waits as {@link #putAndAwait} does.
     * The shared flags are in {@link FlagSources#SHARED_APPLICATION}.
     *
     * @param value a boolean, string, number or map
     */
    public synchronized void setFlag(String environment, String application, String flag, Object value) {
        Coordinate file = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, FlagSources.FILE);
        String text = ServerClassLoader.RUNTIME
                .setFlag(readIfPresent(file), flag, value)
                .toUtf8();
        // The shared file has no instances of its own, but its write waits for those that read it.
        if (FlagSources.isShared(file)) put(environment, application, FlagSources.FILE, text);
        else putAndAwait(environment, application, FlagSources.FILE, text);
    }

    private Bytes readIfPresent(Coordinate file) {
        try {
            return client.files().read(file).join().release().text();
        } catch (CompletionException e) {
            if (e.getCause() instanceof AttuneException cause && cause.code() == ErrorCode.NOT_FOUND)
                return Bytes.EMPTY;
            throw e;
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
     * a syntax error, are thrown as by {@link #put}.
     */
    public String assertRefused(String environment, String application, String file, String text) {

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

    /** Subscribes to the configuration of an application as instance {@code id}. The application needs no file yet. */
    public Config config(String id, String environment, String application) {
        return client.optional().config(InstanceSpec.of(id, environment, application));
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

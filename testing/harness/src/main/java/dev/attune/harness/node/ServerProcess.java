package dev.attune.harness.node;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One node in a JVM of its own. One thread at a time may start and stop it; any thread may send requests. */
public final class ServerProcess {
    static final String MAIN_CLASS = "dev.attune.server.ServerMain";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration GET_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final String id;
    private final Path directory;
    private final RestClient api;
    private final List<String> arguments;
    private final JvmSetup jvm;
    private volatile Map<String, String> environment = Map.of();
    private Path javaHome = Path.of(System.getProperty("java.home"));
    private ClassArchive classes;
    private volatile @Nullable RunningProcess process;

    /**
     * How the JVM of a node is started.
     *
     * @param wrapper a command that runs the JVM, for instance in a network namespace; usually empty
     * @param options JVM options
     * @param classPath a class path that contains the server
     * @param environment variables added to those of this process
     */
    public record JvmSetup(
            List<String> wrapper, List<String> options, String classPath, Map<String, String> environment) {
        public JvmSetup {
            wrapper = List.copyOf(wrapper);
            options = List.copyOf(options);
            environment = Map.copyOf(environment);
        }

        /** Returns the setup of a small JVM that starts fast. */
        public static JvmSetup forTests() {
            ClassArchive classes = ClassArchive.ofServer();
            List<String> options = ProcessLauncher.fastStart(256);
            options.add("-XX:+ExitOnOutOfMemoryError");
            options.addAll(classes.jvm());
            return new JvmSetup(List.of(), options, classes.classPath(), Map.of());
        }
    }

    /**
     * Prepares a node without starting it.
     *
     * @param directory holds the data directory {@code data} and the output {@code server.log}
     * @param api a client, without a token, for the address that the node will listen on
     * @param arguments the arguments of {@code attune server}
     */
    public ServerProcess(String id, Path directory, RestClient api, List<String> arguments, JvmSetup jvm) {
        this.id = id;
        this.directory = directory;
        this.api = api;
        this.arguments = new CopyOnWriteArrayList<>(arguments);
        this.jvm = jvm;
        this.classes = new ClassArchive(jvm.classPath(), List.of());
    }

    public String id() {
        return id;
    }

    /** Returns the API address as {@code host:port}. */
    public String endpoint() {
        return URI.create(address()).getAuthority();
    }

    /** Returns the API address as a URL. */
    public String address() {
        return api.address();
    }

    /** Returns a REST client for this node. An empty token means anonymous requests. */
    public RestClient rest(String token) {
        return api.withToken(token);
    }

    public Path dataDirectory() {
        return directory.resolve("data");
    }

    /** Returns the file with the output of all starts. */
    public Path log() {
        return directory.resolve("server.log");
    }

    /** Sets further environment variables from the next start on. */
    public void useEnvironment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
    }

    /** Uses another JDK from the next start on. */
    public void useJdk(Path home) {
        javaHome = home;
    }

    /** Sets the encryption keys for secrets from the next start on. The first key encrypts new values. */
    public void useSecretKeys(String... lines) throws IOException {
        Path file = Files.createDirectories(dataDirectory()).resolve("secret-keys");
        Files.deleteIfExists(file);
        if (lines.length == 0) return;
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, String.join("\n", lines) + "\n");
    }

    /** Adds arguments from the next start on. */
    public void add(String... further) {
        arguments.addAll(List.of(further));
    }

    /** Runs the jars of another version of Attune from the next start on. Null selects this version again. */
    public void useRelease(@Nullable Path lib) {
        classes = lib == null ? new ClassArchive(jvm.classPath(), List.of()) : ClassArchive.ofServer(lib);
    }

    /** Starts the process without waiting for it. */
    public void start() throws IOException {
        Files.createDirectories(directory);
        List<String> command = new ArrayList<>(jvm.wrapper());
        command.add(javaHome.resolve("bin").resolve("java").toString());
        process = ProcessLauncher.of(command)
                .arguments(jvm.options())
                .arguments(classes.jvm())
                .arguments("-cp", classes.classPath(), MAIN_CLASS)
                .arguments(arguments)
                .environment(jvm.environment())
                .environment(environment)
                .output(log())
                .start();
    }

    public boolean isAlive() {
        RunningProcess started = process;
        return started != null && started.isAlive();
    }

    public long pid() {
        return started().pid();
    }

    /** Sends SIGKILL and waits until the process is gone. */
    public void kill() {
        RunningProcess started = process;
        if (started != null) started.kill();
    }

    /** Sends SIGTERM and waits until the process is gone. Kills it after 30 seconds. */
    public void stop() throws InterruptedException {
        RunningProcess started = process;
        if (started != null) started.stop(STOP_TIMEOUT);
    }

    /** Sends SIGSTOP. The process does nothing until {@link #resume}. */
    public void pause() throws IOException, InterruptedException {
        started().signal("STOP");
    }

    /** Sends SIGCONT. */
    public void resume() throws IOException, InterruptedException {
        started().signal("CONT");
    }

    /** Sends SIGHUP, which makes a node reload its certificates. */
    public void hangUp() throws IOException, InterruptedException {
        started().signal("HUP");
    }

    /** Returns the exit code. The process must have exited. */
    public int exitCode() {
        return started().exitCode();
    }

    /** Waits until the process exits. */
    public void awaitExit(Duration timeout) throws IOException, InterruptedException {
        started().awaitExit(timeout);
    }

    /** Waits until {@code /readyz} succeeds. Fails at once if the process exits. */
    public void awaitReady(Duration timeout) throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (probe("/readyz", "") == null) {
            if (!isAlive()) throw new IllegalStateException(id + " exited with code " + exitCode() + endOfLog());
            if (System.nanoTime() - deadline > 0)
                throw new TimeoutException(id + " is not ready after " + timeout + endOfLog());
            Thread.sleep(200);
        }
    }

    private String endOfLog() {
        return "; " + log() + " ends with:\n" + started().lastLines();
    }

    /** Sends a request without a body. */
    public HttpResponse<String> send(String method, String path, String token)
            throws IOException, InterruptedException {
        return rest(token).send(method, path, "");
    }

    /** Returns the body of a successful response, or null if the request fails. */
    public @Nullable String get(String path, String token) throws InterruptedException {
        return rest(token).withTimeout(GET_TIMEOUT).tryGet(path).orElse(null);
    }

    /** Like {@link #get}, but gives up after two seconds. Meant for polling a node that may be paused. */
    public @Nullable String probe(String path, String token) throws InterruptedException {
        return rest(token).withTimeout(PROBE_TIMEOUT).tryGet(path).orElse(null);
    }

    private RunningProcess started() {
        RunningProcess started = process;
        if (started == null) throw new IllegalStateException(id + " was not started");
        return started;
    }
}

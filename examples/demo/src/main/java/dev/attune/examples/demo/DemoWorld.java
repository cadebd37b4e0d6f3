package dev.attune.examples.demo;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** What the demonstration starts, and everything it leaves to clean up: processes and one folder. */
final class DemoWorld implements AutoCloseable {
    static final int SIZE = 3;

    /** What the service reads, of application {@code demo/orders}. */
    static final String FILE = "application.yaml";

    static final String ADDRESS = "demo/orders/" + FILE;
    /** The key for the size of the service's thread pool. */
    static final String WORKERS_KEY = "spring.task.execution.pool.core-size";

    private final Path folder;
    private final Path tokenFile;
    private final String token;
    // What all nodes are started with.
    private final List<String> common;
    private final DemoPorts ports;
    private final List<RunningProcess> commands = new CopyOnWriteArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<ServiceInstance> instances = new ArrayList<>();

    private DemoWorld(Path folder, Path tokenFile, String token, DemoPorts ports, List<String> common) {
        this.ports = ports;
        this.folder = folder;
        this.tokenFile = tokenFile;
        this.token = token;
        this.common = common;
    }

    /** Starts three nodes on free loopback ports that agree by {@code engine}. */
    static DemoWorld start(String engine) throws IOException {
        Path folder = Files.createTempDirectory("attune-demo");
        String token = newToken();
        Path tokenFile = writePrivate(folder.resolve("admin-token"), token + "\n");
        DemoPorts ports = DemoPorts.free();
        var peers = new ArrayList<String>();
        for (int i = 0; i < SIZE; i++) peers.add("n" + (i + 1) + "=127.0.0.1:" + ports.peer(i));
        var world = new DemoWorld(
                folder,
                tokenFile,
                token,
                ports,
                List.of(
                        "--peers=" + String.join(",", peers),
                        "--bootstrap-token-file=" + tokenFile,
                        "--consensus=" + engine,
                        // Canaries and tuning then take seconds instead of minutes.
                        "--metric-step-ms=1000"));
        String key = "demo " + Base64.getEncoder().encodeToString(createRandomBytes()) + "\n";
        try {
            for (int i = 0; i < SIZE; i++) {
                Path data = Files.createDirectory(
                        folder.resolve("n" + (i + 1)),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                writePrivate(data.resolve("secret-keys"), key);
                world.nodes.add(NodeProcess.start("n" + (i + 1), ports.api(i), ports.peer(i), world.common, folder));
            }
            return world;
        } catch (IOException | RuntimeException e) {
            world.close();
            throw e;
        }
    }

    void startInstances() throws IOException {
        for (int i = 1; i <= SIZE; i++) {
            instances.add(ServiceInstance.start(
                    "orders-" + i, endpointList(), tokenFile, folder.resolve("orders.log"), i == SIZE ? "CHF" : ""));
        }
    }

    /** Starts a node again, from then on with the protocols of other centres, whose callers get the rights of this token. */
    void restart(NodeProcess node, String anonymousToken) throws IOException {
        List<String> options = new ArrayList<>(common);
        options.addAll(
                ports.options(Files.writeString(Files.createTempFile(folder, "clients", ".token"), anonymousToken)));
        node.restart(options);
    }

    DemoPorts ports() {
        return ports;
    }

    /** Starts an {@code attune} command in the demo's folder. */
    RunningProcess startCommand(String... arguments) throws IOException {
        RunningProcess command = ProcessLauncher.of(System.getProperty("attune.home") + "/bin/attune")
                .arguments(arguments)
                .environment(Map.of("ATTUNE_ENDPOINTS", endpointList(), "ATTUNE_TOKEN", token, "ATTUNE_CONTEXT", ""))
                .in(folder)
                .output(folder.resolve("command-" + commands.size() + ".log"))
                .start();
        commands.add(command);
        return command;
    }

    List<NodeProcess> nodes() {
        return nodes;
    }

    List<ServiceInstance> instances() {
        return instances;
    }

    String token() {
        return token;
    }

    Path tokenFile() {
        return tokenFile;
    }

    Path folder() {
        return folder;
    }

    String endpointList() {
        return nodes.stream().map(NodeProcess::endpoint).collect(Collectors.joining(","));
    }

    /** Ends every process and removes the folder. May be called again. */
    @Override
    public void close() throws IOException {
        commands.forEach(RunningProcess::kill);
        instances.forEach(ServiceInstance::close);
        nodes.parallelStream().forEach(NodeProcess::close);
        FileTrees.delete(folder);
    }

    private static Path writePrivate(Path file, String text) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, text, StandardCharsets.UTF_8);
    }

    private static String newToken() {
        return "attune_" + Base64.getUrlEncoder().withoutPadding().encodeToString(createRandomBytes());
    }

    private static byte[] createRandomBytes() {
        byte[] bits = new byte[32];
        new SecureRandom().nextBytes(bits);
        return bits;
    }
}

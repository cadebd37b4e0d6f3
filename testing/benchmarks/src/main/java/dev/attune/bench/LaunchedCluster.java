package dev.attune.bench;

import dev.attune.client.AttuneClient;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import tools.jackson.databind.ObjectMapper;

/** Nodes that run through the distribution's launcher, and so with its JVM options. After a failure, their directories stay. */
final class LaunchedCluster implements AutoCloseable {
    static final String ENVIRONMENT = "bench";
    static final String API = "/api/v1/envs/" + ENVIRONMENT;
    static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory = Files.createTempDirectory("attune-fleet");
    private final List<ServerProcess> nodes = new ArrayList<>();
    private final List<CpuLimit> limits = new ArrayList<>();
    private final ServerProcess.JvmSetup jvm;
    private final String[] nodeOptions;
    private String token = "";
    private boolean delete;

    LaunchedCluster(Path launcher, List<String> nodeOptions) throws IOException {
        this.nodeOptions = nodeOptions.toArray(String[]::new);
        // The shell drops "java -cp CLASS_PATH MAIN_CLASS" and passes the node's arguments to the launcher.
        List<String> wrapper = List.of(
                "sh",
                "-c",
                "shift 4; [ -z \"$CGROUP_PROCS\" ] || echo $$ > \"$CGROUP_PROCS\" || exit; exec \"$0\" server \"$@\"",
                launcher.toAbsolutePath().toString());
        jvm = new ServerProcess.JvmSetup(wrapper, List.of(), ".", Map.of("ATTUNE_NO_CDS", "1"));
    }

    void startVoters(int count) throws Exception {
        start(ServerCluster.prepare(count, directory, jvm));
    }

    /** Starts voters that may each use a number of cores, and have further JVM options. */
    void startLimitedVoters(int count, double cores, Function<ServerProcess, String> jvmOptions) throws Exception {
        ServerCluster voters = ServerCluster.prepare(count, directory, jvm);
        for (ServerProcess node : voters.servers()) {
            CpuLimit limit = CpuLimit.create(cores);
            limits.add(limit);
            node.useEnvironment(
                    Map.of("CGROUP_PROCS", limit.processes().toString(), "JDK_JAVA_OPTIONS", jvmOptions.apply(node)));
        }
        start(voters);
    }

    private void start(ServerCluster voters) throws Exception {
        voters.withArguments(nodeOptions);
        nodes.addAll(voters.servers());
        voters.start();
        token = voters.token();
    }

    /** Adds a read replica to the voters. */
    void startReplica(String id) throws Exception {
        Path home = directory.resolve(id);
        String endpoint = "127.0.0.1:" + Ports.free();
        ServerProcess node =
                new ServerProcess(id, home, RestClient.of(endpoint), List.of("--id", id, "--listen", endpoint), jvm);
        node.add("--data-dir", node.dataDirectory().toString(), "--peer-listen", "127.0.0.1:" + Ports.free());
        node.add("--no-client-balancing");
        Path tokenFile = Files.writeString(Files.createTempFile(directory, id, ".token"), token);
        node.add("--replica", "--join", nodes.get(0).endpoint(), "--token-file", tokenFile.toString());
        node.add(nodeOptions);
        nodes.add(node);
        node.start();
        node.awaitReady(TIMEOUT);
    }

    List<ServerProcess> nodes() {
        return List.copyOf(nodes);
    }

    String token() {
        return token;
    }

    Path directory() {
        return directory;
    }

    RestClient api() {
        return nodes.get(0).rest(token);
    }

    AttuneClient.Builder buildClient(List<ServerProcess> endpoints) {
        return AttuneClient.builder()
                .endpoints(endpoints.stream().map(ServerProcess::endpoint).toList())
                .token(token)
                .snapshotDirectory(null);
    }

    static String filePath(String application) {
        return API + "/apps/" + application + "/files/app.yaml";
    }

    /** Releases a file of 20 keys in which {@code v} has a value, and returns the number of the release. */
    long publish(String application, long value) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder("v: " + value + "\n");
        for (int i = 1; i < 20; i++) text.append("setting-").append(i).append(": a constant value\n");
        return api().json("PUT", filePath(application) + "?strategy=immediate", text.toString())
                .path("release")
                .asLong();
    }

    /** Waits until the cluster reports that a number of instances have applied a release. */
    void awaitApplied(String application, long release, int instances) throws Exception {
        String outcome = filePath(application) + "/outcome?release=" + release;
        await(
                instances + " instances",
                () -> JSON.readTree(api().tryGet(outcome).orElse("{}"))
                                .path("applied")
                                .asInt()
                        == instances);
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - deadline > 0) throw new TimeoutException("waiting for " + what);
            Thread.sleep(100);
        }
    }

    void deleteOnClose() {
        delete = true;
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(ServerProcess::kill);
        for (CpuLimit each : limits) each.close();
        if (delete) FileTrees.delete(directory);
    }
}

package dev.attune.bench;

import dev.attune.client.AttuneClient;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Looks for a leak in a node whose instances come and go. */
@Command(
        name = "HeapGrowth",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Prints a node's live heap after each round of 500 passing instances and 2,000 checked writes.")
public final class HeapGrowth implements Callable<Integer> {
    private static final int INSTANCES = 500;
    private static final int WRITES_PER_INSTANCE = 4;
    private static final int APPLICATIONS = 10;

    @Option(names = "--rounds")
    private int rounds = 15;

    @Option(names = "--histograms", description = "The folder for each round's class histogram.")
    private Path histograms = Path.of("target", "heap");

    private HeapGrowth() {}

    /** Prints a table. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new HeapGrowth()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, TimeoutException {
        Path directory = Files.createTempDirectory("attune-heap");
        try (ServerCluster cluster = ServerCluster.prepare(1, directory, withDefaultHeap())) {
            cluster.start();
            System.out.println("| writes | instances | live heap, MB | index, MB |\n|---|---|---|---|");
            for (int round = 1; round <= rounds; round++) {
                for (int i = 0; i < INSTANCES; i++) runInstance(cluster, round * INSTANCES + i);
                System.out.printf(
                        "| %,d | %,d | %.1f | %.1f |%n",
                        round * INSTANCES * WRITES_PER_INSTANCE,
                        round * INSTANCES,
                        measureLiveBytes(cluster.leader(), round) / 1e6,
                        cluster.rest().metric("attune_heap_index_bytes") / 1e6);
            }
            return 0;
        } finally {
            FileTrees.delete(directory);
        }
    }

    /** The sizes of the caches depend on the heap. */
    private static ServerProcess.JvmSetup withDefaultHeap() {
        var small = ServerProcess.JvmSetup.forTests();
        List<String> options = new ArrayList<>(small.options());
        options.addAll(List.of("-Xmx512m", "-XX:MarkSweepAlwaysCompactCount=1"));
        return new ServerProcess.JvmSetup(small.wrapper(), options, small.classPath(), small.environment());
    }

    /** The instance rejects one of its writes. */
    private static void runInstance(ServerCluster cluster, int number)
            throws IOException, InterruptedException, TimeoutException {
        String application = "app" + number % APPLICATIONS;
        String path = "/api/v1/envs/prod/apps/" + application + "/files/app.properties";
        RestClient api = cluster.rest();
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(cluster.endpoints())
                .token(cluster.token())
                .snapshotDirectory(null)
                .build()) {
            client.optional()
                    .config(InstanceSpec.of("i" + number, "prod", application))
                    .guard(change -> change.newValue("bad"));
            if (api.send("PUT", path, "bad=" + number).statusCode() != 412)
                throw new IOException("instance " + number + " has not voted");
            for (int i = 1; i < WRITES_PER_INSTANCE; i++) api.call("PUT", path, "size=" + number + i);
        }
    }

    private long measureLiveBytes(ServerProcess node, int round) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String histogram = ProcessLauncher.of(jcmd, Long.toString(node.pid()), "GC.class_histogram")
                .run()
                .text()
                .strip();
        Files.writeString(Files.createDirectories(histograms).resolve(round + ".txt"), histogram);
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}

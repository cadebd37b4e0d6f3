package dev.attune.bench;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Compares {@code attune get}, including its launcher script, with {@code java -version}. Starts its own node. Runs in the checkout. */
public final class CliStartup {
    private static final String GET = "attune get";
    private static final String JAVA = "java -version";
    private static final int ROUNDS = 5;
    // Linux counts CPU time in steps of 10 ms, so the shorter command needs more runs.
    private static final int GET_RUNS = 5;
    private static final int JAVA_RUNS = 20;

    private CliStartup() {}

    /** Prints a table. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Creates the server's CDS archive, outside of the time limit for its start.
        run(List.of(Contender.Attune.LAUNCHER, "server", "--version"));
        Path work = Files.createTempDirectory("attune-bench");
        var attune = Contender.Attune.launched("attune", Path.of(Contender.Attune.LAUNCHER), List.of(), work);
        try (ContenderCluster node = ContenderCluster.start(attune, 1, work)) {
            String endpoint = node.endpoints().get(0);
            RestClient.of(endpoint)
                    .withToken(attune.token())
                    .call("PUT", "/api/v1/envs/prod/apps/shop/files/a.properties", "a=1\n");
            List<String> get = List.of(
                    Contender.Attune.LAUNCHER,
                    "get",
                    "prod/shop/a.properties",
                    "--endpoints=" + endpoint,
                    "--token-file=" + attune.tokenFile());
            // The first run creates the CDS archive.
            run(get);
            Results results = new Results(List.of(GET, JAVA));
            for (int round = 0; round < ROUNDS; round++) {
                measure(GET, get, GET_RUNS, results);
                measure(JAVA, List.of(ProcessLauncher.jdkTool("java"), "-version"), JAVA_RUNS, results);
            }
            System.out.println(results.markdown());
        } finally {
            FileTrees.delete(work);
        }
    }

    private static void measure(String name, List<String> command, int runs, Results results)
            throws IOException, InterruptedException {
        ProcessStats self = new ProcessStats("self");
        double before = self.childProcessorSeconds();
        long begun = System.nanoTime();
        for (int i = 0; i < runs; i++) run(command);
        results.add("elapsed time (ms)", name, (System.nanoTime() - begun) / 1e6 / runs);
        results.add("CPU time (ms)", name, (self.childProcessorSeconds() - before) * 1e3 / runs);
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        ProcessLauncher launcher = ProcessLauncher.of(command)
                .environment("JAVA_HOME", System.getProperty("java.home"))
                .inheritSignals()
                .output(Path.of("/dev/null"));
        try (RunningProcess process = launcher.start()) {
            int exit = process.awaitExit(Duration.ofMinutes(5));
            if (exit != 0) throw new IOException(command + " exited with code " + exit);
        }
    }
}

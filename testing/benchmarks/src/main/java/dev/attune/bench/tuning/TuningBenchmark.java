package dev.attune.bench.tuning;

import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures tuning policies and guarded rollouts on a node and a PostgreSQL server. All scenarios and repeats run at once, for 17 minutes.
 * They need about 0.7 cores: on a busy machine, metrics arrive late and the policies wait for them.
 *
 * <p>Attune's default durations are in proportion to the metric step, so a shorter step compresses time. A window then holds fewer
 * requests, which makes the metrics noisy. Only the 20-second timeouts for a hung or lost instance do not scale.
 *
 * <ul>
 *   <li>{@code phases}: Two SDK instances with HikariCP run one query per request under open-loop load. The preset {@code connection-pool}
 *       starts from 4 connections, and fixed pools of 4, 8, 12 and 16 get the same requests. The phases are light load, rising load,
 *       slower queries, a saturated database, a locked table and the recovery. A response is good if it succeeds within three real seconds.
 *   <li>{@code slowdown}: The queries of a tuned pool get ten times slower. After 15 minutes, an hour of steady load follows.
 *   <li>{@code releases}: The default guards check one canary of four instances. Each harm is released twice in a row. During each of
 *       ten harmless releases, an instance shuts down and a new one starts. Finally, a flag is turned off during a rollout.
 * </ul>
 */
@Command(name = "TuningBenchmark", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class TuningBenchmark implements Callable<Integer> {
    @Option(names = "--scenarios", split = ",", description = "Any of ${COMPLETION-CANDIDATES}.")
    private List<Scenario> scenarios = List.of(Scenario.values());

    @Option(names = "--repeats", description = "The runs of each scenario, each with its own seed.")
    private int repeats = 5;

    @Option(names = "--metric-step-ms", description = "Compresses time: at 2000, a minute takes 12 seconds.")
    private long stepMillis = 2_000;

    private final BenchmarkTable table = new BenchmarkTable();

    private enum Scenario {
        PHASES,
        SLOWDOWN,
        RELEASES
    }

    /** Runs the benchmark and prints a Markdown table. */
    public static void main(String[] arguments) {
        // HikariCP would otherwise spend a round trip on testing most connections before a query.
        System.setProperty("com.zaxxer.hikari.aliveBypassWindowMs", "60000");
        System.exit(new CommandLine(new TuningBenchmark())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("attune-tuning");
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ServerCluster cluster = ServerCluster.prepare(1, directory);
                PostgresServer postgres = new PostgresServer("max_connections=" + 300 * repeats)) {
            cluster.withArguments("--metric-step-ms", Long.toString(stepMillis), "--no-client-balancing")
                    .start();
            TuningNode node = new TuningNode(cluster.endpoints().get(0), cluster.token(), stepMillis);
            table.note("the node listens on " + node.endpoint() + "; its files are in " + directory);
            List<Future<Void>> runs = new ArrayList<>();
            for (Scenario scenario : scenarios)
                for (int repeat = 1; repeat <= repeats; repeat++)
                    runs.add(threads.submit(prepare(scenario, repeat, node, postgres)));
            threads.shutdown();
            for (Future<Void> run : runs) run.get();
        } finally {
            System.out.println(table.toMarkdown());
        }
        FileTrees.delete(directory);
        return 0;
    }

    private Callable<Void> prepare(Scenario scenario, int seed, TuningNode node, PostgresServer postgres) {
        return () -> {
            Thread.currentThread().setName(scenario + "-" + seed);
            switch (scenario) {
                case PHASES -> new PhasesScenario(node, postgres, table, seed).run();
                case SLOWDOWN -> new SlowdownScenario(node, postgres, table, seed).run();
                case RELEASES -> new ReleaseScenario(node, table, seed).run();
            }
            return null;
        };
    }
}

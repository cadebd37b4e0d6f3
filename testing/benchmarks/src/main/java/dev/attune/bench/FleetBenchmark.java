package dev.attune.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The benchmarks of large fleets. Each starts its own nodes through the launcher. */
@Command(name = "FleetBenchmark", mixinStandardHelpOptions = true, footerHeading = "%nScenarios:%n", footer = """
                release  Three voters and two read replicas serve simulated instances. Each
                         decodes 20 keys and reports its status.
                console  One node with three environments gets the requests of 20 consoles (8
                         overviews, 8 files, 2 comparisons, 2 searches) and a release every 5 s.
                default  One node serves SDK instances without offline caches, on 50
                         connections. All of them vote on a write and apply it.
                write-pauses   Nodes with a CPU limit start cold, and 64 callers publish files.
                metric-pauses  Such nodes get the starter's metrics from SDK instances, five of
                         each application. Both need root, and have one round.
                """)
public final class FleetBenchmark implements Callable<Integer> {
    enum Scenario {
        RELEASE,
        CONSOLE,
        DEFAULT,
        WRITE_PAUSES,
        METRIC_PAUSES;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Parameters(description = "One of: ${COMPLETION-CANDIDATES}")
    private Scenario scenario = Scenario.RELEASE;

    @Option(names = "--launcher", description = "Default: ${DEFAULT-VALUE}")
    private Path launcher = Path.of("dist/target/attune/bin/attune");

    @Option(names = "--rounds", description = "Default: ${DEFAULT-VALUE}")
    private int rounds = 5;

    @Option(names = "--instances", description = "Default: 100000 for release, 1000 for default and metric-pauses")
    private Optional<Integer> instances = Optional.empty();

    @Option(names = "--per-connection", description = "Instances per connection for release. Default: ${DEFAULT-VALUE}")
    private int perConnection = 500;

    @Option(
            names = "--seconds",
            description = "A round of console (60), or the load of write-pauses (60) and metric-pauses (180).")
    private Optional<Integer> seconds = Optional.empty();

    @Option(names = "--files", description = "The number of files for console. Default: ${DEFAULT-VALUE}")
    private int files = 4_500;

    @Option(names = "--nodes", description = "The number of nodes for the pauses. Default: ${DEFAULT-VALUE}")
    private int nodes = 3;

    @Option(names = "--cores", description = "The CPU limit of each node for the pauses. Default: ${DEFAULT-VALUE}")
    private double cores = 0.5;

    @Option(names = "--node-option", description = "A further option for every node; repeatable.")
    private List<String> nodeOptions = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FleetBenchmark())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        try (LaunchedCluster cluster = new LaunchedCluster(launcher, nodeOptions)) {
            RoundTable results = new RoundTable(rounds);
            switch (scenario) {
                case RELEASE ->
                    new LargeFleetLoad(cluster, results, perConnection).measureReleases(instances.orElse(100_000));
                case CONSOLE ->
                    new ConsoleLoad(cluster, results, files).run(launcher, Duration.ofSeconds(seconds.orElse(60)));
                case DEFAULT -> new RolloutLoad(cluster, results).run(instances.orElse(1_000));
                case WRITE_PAUSES ->
                    new PauseLoad(cluster, results).underWrites(nodes, cores, Duration.ofSeconds(seconds.orElse(60)));
                case METRIC_PAUSES ->
                    new PauseLoad(cluster, results)
                            .underMetrics(
                                    nodes, cores, Duration.ofSeconds(seconds.orElse(180)), instances.orElse(1_000));
            }
            results.print();
            cluster.deleteOnClose();
        }
        return 0;
    }
}

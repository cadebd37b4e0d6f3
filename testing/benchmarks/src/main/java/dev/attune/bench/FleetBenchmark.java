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

/** The benchmarks of large fleets and regions. Each starts its own nodes through the launcher. */
@Command(name = "FleetBenchmark", mixinStandardHelpOptions = true, footerHeading = "%nScenarios:%n", footer = """
                release  Three voters and two read replicas serve simulated instances. Each
                         decodes 20 keys and reports its status.
                heap     The same, with a fifth of the instances added in each round.
                rollout  One node serves SDK instances without offline caches, on 50
                         connections. A round is 10,000 instance updates, after 50,000.
                checked  The setup of rollout, with checked and immediate writes in turn. A
                         checked write is confirmed by its response, and an immediate one by
                         the instances' status reports.
                writers  The setup of rollout, with callers that each write their own file of
                         one application. Checked and immediate writes alternate every four
                         seconds. Instances may skip immediate releases.
                replica  Five replicas, 100 ms from one voter, are cut off during one release
                         per second. The range is that of the replicas.
                tls      Three nodes serve SDK sessions, each with its own TLS connection.
                         Each node then restarts once. The range is that of the nodes.
                restart  The sessions of tls, and one restart of a node in each round. To
                         measure another version, give its launcher, and put its attune-client
                         and attune-model jars first on the class path.
                console  One node with three environments gets the requests of 20 consoles (8
                         overviews, 8 files, 2 comparisons, 2 searches) and a release every 5 s.
                balance  Three nodes with SDK clients restart in turn, with an election timeout
                         of 3 s and only the C1 compiler.
                default  The setup of rollout, with the default write. Its response says that
                         all instances have voted on it and applied it.
                write-pauses   Nodes with a CPU limit start cold, and 64 callers publish files.
                metric-pauses  Such nodes get the starter's metrics from SDK instances, five of
                         each application. Both need root, and have one round.
                """)
public final class FleetBenchmark implements Callable<Integer> {
    enum Scenario {
        RELEASE,
        HEAP,
        ROLLOUT,
        CHECKED,
        WRITERS,
        REPLICA,
        BALANCE,
        TLS,
        RESTART,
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

    @Option(
            names = "--instances",
            description =
                    "Default: 100000 for release and heap, 10000 for tls, 3400 for restart, 1000 for rollout, default and metric-pauses, 100 for checked, 10 for writers, 60 for balance")
    private Optional<Integer> instances = Optional.empty();

    @Option(
            names = "--per-connection",
            description = "Instances per connection for release and heap. Default: ${DEFAULT-VALUE}")
    private int perConnection = 500;

    @Option(
            names = "--seconds",
            description =
                    "The outage of a replica (600), the wait after a rolling restart (300), the time limit of tls (900) or of one restart (300), a round of console (60), or the load of write-pauses (60) and metric-pauses (180).")
    private Optional<Integer> seconds = Optional.empty();

    @Option(names = "--files", description = "The number of files for console. Default: ${DEFAULT-VALUE}")
    private int files = 4_500;

    @Option(names = "--nodes", description = "Default: 1 for restart, 3 for the pauses")
    private Optional<Integer> nodes = Optional.empty();

    @Option(names = "--cores", description = "The CPU limit of each node for the pauses. Default: ${DEFAULT-VALUE}")
    private double cores = 0.5;

    @Option(names = "--callers", description = "The number of callers for writers. Default: ${DEFAULT-VALUE}")
    private int callers = 32;

    @Option(names = "--on-disk", description = "In a rollout, each instance fsyncs the prepared value.")
    private boolean onDisk;

    @Option(names = "--node-option", description = "A further option for every node; repeatable.")
    private List<String> nodeOptions = new ArrayList<>();

    @Option(
            names = "--equal-shares",
            description = "Each node gets as much CPU as all clients' threads together. Needs Linux's autogroups.")
    private boolean equalShares;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FleetBenchmark())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        try (LaunchedCluster cluster = new LaunchedCluster(launcher, nodeOptions, equalShares)) {
            RoundTable results = new RoundTable(rounds);
            switch (scenario) {
                case RELEASE ->
                    new LargeFleetLoad(cluster, results, perConnection).measureReleases(instances.orElse(100_000));
                case HEAP -> new LargeFleetLoad(cluster, results, perConnection).measureHeap(instances.orElse(100_000));
                case CHECKED -> new RolloutLoad(cluster, results).compareWrites(instances.orElse(100));
                case WRITERS -> new RolloutLoad(cluster, results).compareThroughput(instances.orElse(10), callers);
                case ROLLOUT -> new RolloutLoad(cluster, results).run(instances.orElse(1_000), onDisk);
                case REPLICA -> new ReplicaOutageLoad(cluster, results).run(Duration.ofSeconds(seconds.orElse(600)));
                case TLS ->
                    new TlsFleetLoad(cluster, results)
                            .run(instances.orElse(10_000), Duration.ofSeconds(seconds.orElse(900)));
                case RESTART ->
                    new TlsFleetLoad(cluster, results)
                            .measureReconnection(
                                    nodes.orElse(1), instances.orElse(3_400), Duration.ofSeconds(seconds.orElse(300)));
                case CONSOLE ->
                    new ConsoleLoad(cluster, results, files).run(launcher, Duration.ofSeconds(seconds.orElse(60)));
                case DEFAULT -> new RolloutLoad(cluster, results).timeDefaultWrites(instances.orElse(1_000));
                case WRITE_PAUSES ->
                    new PauseLoad(cluster, results)
                            .underWrites(nodes.orElse(3), cores, Duration.ofSeconds(seconds.orElse(60)));
                case METRIC_PAUSES ->
                    new PauseLoad(cluster, results)
                            .underMetrics(
                                    nodes.orElse(3),
                                    cores,
                                    Duration.ofSeconds(seconds.orElse(180)),
                                    instances.orElse(1_000));
                case BALANCE ->
                    new RollingRestartLoad(cluster, results)
                            .run(instances.orElse(60), Duration.ofSeconds(seconds.orElse(300)));
            }
            results.print();
            cluster.deleteOnClose();
        }
        return 0;
    }
}

package dev.attune.bench;

import dev.attune.harness.process.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Starts each system on the same disk, drives it with its own Java client or HTTP API, and prints a table. Each round measures every system, in
 * alternating order, on new processes unless {@code --reuse} keeps them. Startup, idle and loading figures have no warm-up.
 */
@Command(
        name = "side-by-side",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Compares Attune with other systems and builds. Exits with code 1 if a measurement failed.",
        footerHeading = "%nCells that run only if --only names them:%n",
        footer = {
            "  releases-64         64 callers publish 10,000 files that nobody reads",
            "  config-writes-64    64 callers publish to applications with three instances",
            "  releases-3node-64, config-writes-3node-64: the same two on three nodes",
            "  config-changes-64   config-writes-64, but each caller waits for the instances",
            "  config-reads-64     64 callers read those files from the server",
            "  config-propagation  the time from a request to the last of those instances",
            "  config-cold         the same for the first 20 changes of a new node",
            "  idle-cpu            the CPU time of one node without clients",
            "  idle-watchers-1000  the CPU time of three nodes with 1,000 idle watchers",
            "  keys-1000000        the heap per key and the write rate with a million keys"
        })
public final class SideBySide implements Callable<Integer> {
    @Option(names = "--seconds", defaultValue = "5", description = "Measured time of a cell, after a warm-up of half.")
    private int seconds;

    @Option(
            names = "--quick",
            description = "2 seconds a cell, 1 round (2 with --reuse), cold: only to see that all works.")
    private boolean quick;

    @Option(
            names = "--warm-up",
            defaultValue = "240",
            description = "The longest warm-up in seconds; config-reads-64 gets a third."
                    + " It ends when the JIT compilers take less than 3%% of the CPU time"
                    + " of the server and of this process for 8 seconds. The table says if they did not. Default: 240")
    private int warmUpSeconds;

    @Option(names = "--rounds", defaultValue = "5", description = "Default: 5")
    private int rounds;

    @Option(
            names = "--reuse",
            description = "Starts and warms up each system once, and runs all rounds on its processes.")
    private boolean reuse;

    @Option(names = "--only", split = ",", description = "Names of cells.")
    private Set<String> only = new LinkedHashSet<>();

    @Option(
            names = "--systems",
            split = ",",
            defaultValue = "attune,etcd,zookeeper",
            description =
                    "Of attune, attune-paxos, attune-as-etcd, attune-earlier, attune-earlier-paxos, etcd, etcd-equal, etcd-vote, zookeeper,"
                            + " nacos, apollo, spring and spring-native."
                            + " etcd-equal publishes a file with Attune's three records, in one conditional transaction."
                            + " etcd-vote waits for the votes and receipts of a key's watchers."
                            + " Default: ${DEFAULT-VALUE}")
    private List<String> systems = new ArrayList<>();

    @Option(names = "--home", description = "Checkout whose distribution is measured. Default: this folder.")
    private Path home = Path.of("");

    @Option(names = "--earlier", description = "The checkout, distribution or bin/attune of the system attune-earlier.")
    private @Nullable Path earlier;

    @Option(names = "--nacos", description = "The unpacked distribution of Nacos.")
    private @Nullable Path nacos;

    @Option(
            names = "--apollo",
            description = "A folder with apollo-configservice.jar, apollo-adminservice.jar and apolloconfigdb.sql."
                    + " MariaDB must be installed.")
    private @Nullable Path apollo;

    @Option(names = "--spring", description = "The folder that spring-server.xml builds.")
    private @Nullable Path spring;

    @Option(names = "--list", description = "Prints the names of the cells and ends.")
    private boolean list;

    @Option(names = "--etcd", defaultValue = "/usr/bin/etcd", description = "Default: /usr/bin/etcd")
    private Path etcd = Path.of("/usr/bin/etcd");

    @Option(names = "--dir", description = "On the disk to be measured. Default: the temporary directory.")
    private @Nullable Path directory;

    @Option(names = "-o", defaultValue = "markdown", description = "markdown or json. Default: markdown")
    private String output = "markdown";

    private SideBySide() {}

    /** Exits 0, 1 when a measurement failed, 2 for options that are refused. */
    public static void main(String[] arguments) {
        System.exit(run(arguments));
    }

    /** Returns the exit code. */
    static int run(String... arguments) {
        // The other systems' clients log every connection.
        Logger.getLogger("").setLevel(Level.SEVERE);
        return new CommandLine(new SideBySide()).execute(arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (quick) {
            seconds = 2;
            warmUpSeconds = 0;
            rounds = reuse ? 2 : 1;
        }
        if (seconds < 1 || rounds < 1) throw new IllegalArgumentException("--seconds, --rounds: expected >= 1");
        List<Cell> cells = Cell.named(only);
        if (list) {
            for (Cell cell : cells) System.out.println(cell.name());
            return 0;
        }
        for (Cell cell : cells)
            if (reuse && !cell.isRepeatable())
                throw new IllegalArgumentException("--reuse: " + cell.name() + " needs new processes (see --only)");
        Path work = directory == null
                ? Files.createTempDirectory("attune-bench")
                : Files.createTempDirectory(directory, "attune-bench");
        try {
            Results results = new Results(systems);
            List<Contender> contenders = new ArrayList<>();
            for (String system : systems) contenders.add(contender(system, work));
            for (int nodes : new int[] {1, 3}) {
                List<Cell> here =
                        cells.stream().filter(cell -> cell.nodes() == nodes).toList();
                List<Contender> able = new ArrayList<>(contenders);
                able.removeIf(each -> here.stream().noneMatch(cell -> each.supports(cell.kind())));
                if (able.isEmpty()) continue;
                if (reuse) runOnSameClusters(able, here, work, results);
                else runOnNewClusters(able, here, work, results);
            }
            System.out.println(output.equals("json") ? results.json() : results.markdown());
            return results.hasFailures() ? 1 : 0;
        } finally {
            FileTrees.delete(work);
        }
    }

    private Contender contender(String system, Path work) throws IOException {
        Path launcher = findLauncher(system);
        return switch (system) {
            case "etcd" -> new Contender.Etcd(system, etcd, EtcdPeer::new);
            case "etcd-equal" -> new Contender.Etcd(system, etcd, EtcdReleasePeer::new);
            case "etcd-vote" -> {
                Map<String, Integer> voters = new ConcurrentHashMap<>();
                yield new Contender.Etcd(system, etcd, endpoints -> new EtcdVotePeer(endpoints, voters));
            }
            case "zookeeper" -> new Contender.ZooKeeper(System.getProperty("java.class.path"));
            case "nacos" -> {
                NacosPeer.configureClients(work);
                yield new ConfigServer.Nacos(system, findDistribution(nacos, "--nacos"));
            }
            case "apollo" -> new ConfigServer.Apollo(system, findDistribution(apollo, "--apollo"));
            case "spring", "spring-native" ->
                new ConfigServer.Spring(
                        system,
                        findDistribution(spring, "--spring"),
                        system.equals("spring") ? "git" : "native",
                        work.resolve(system));
            case "attune", "attune-earlier" -> Contender.Attune.launched(system, launcher, List.of(), work);
            case "attune-paxos", "attune-earlier-paxos" ->
                Contender.Attune.launched(system, launcher, List.of("--consensus=paxos"), work);
            case "attune-as-etcd" ->
                new Contender.AttuneAsEtcd(Contender.Attune.launched(system, launcher, List.of(), work));
            default -> throw new IllegalArgumentException("--systems: " + system + " (see --help)");
        };
    }

    private static Path findDistribution(@Nullable Path folder, String option) throws IOException {
        ConfigServer.requireIsolation();
        if (folder == null) throw new IllegalArgumentException(option + " is missing (see --help)");
        return folder.toRealPath();
    }

    private Path findLauncher(String system) {
        return system.startsWith("attune-earlier")
                ? Contender.Attune.findLauncher(Objects.requireNonNull(earlier, "--earlier"))
                : home.resolve(Contender.Attune.LAUNCHER);
    }

    private CellRunner createRunner(Contender contender, ContenderCluster cluster, Results results) {
        return new CellRunner(contender, cluster, results, seconds, warmUpSeconds);
    }

    private void runOnNewClusters(List<Contender> contenders, List<Cell> cells, Path work, Results results)
            throws InterruptedException {
        int nodes = cells.get(0).nodes();
        for (int round = 1; round <= rounds; round++) {
            System.err.println("round " + round);
            for (Contender contender : contenders) {
                // A run that does not count loads the client's classes.
                if (round == 1 && cells.stream().anyMatch(Cell::isCold))
                    start(contender, nodes, work, cells, results, cluster -> {
                        CellRunner runner = createRunner(contender, cluster, new Results(systems));
                        for (Cell cell : cells) if (cell.isCold()) runner.run(cell);
                    });
                start(contender, nodes, work, cells, results, cluster -> {
                    CellRunner runner = createRunner(contender, cluster, results);
                    for (Cell cell : cells) runner.run(cell);
                });
            }
            Collections.reverse(contenders);
        }
    }

    private void runOnSameClusters(List<Contender> contenders, List<Cell> cells, Path work, Results results)
            throws IOException, InterruptedException {
        List<CellRunner> runners = new ArrayList<>();
        try {
            for (Contender each : contenders)
                runners.add(createRunner(
                        each, ContenderCluster.start(each, cells.get(0).nodes(), work), results));
            for (Cell cell : cells)
                for (int round = 1; round <= rounds; round++) {
                    System.err.println("round " + round);
                    for (CellRunner each : runners) each.run(cell);
                    Collections.reverse(runners);
                }
        } finally {
            for (CellRunner each : runners) each.cluster().close();
        }
    }

    private interface Use {
        void use(ContenderCluster cluster) throws IOException, InterruptedException;
    }

    private static void start(Contender contender, int nodes, Path work, List<Cell> cells, Results results, Use use)
            throws InterruptedException {
        try (ContenderCluster cluster = ContenderCluster.start(contender, nodes, work)) {
            use.use(cluster);
        } catch (IOException e) {
            System.err.println("FAILED " + contender.name() + ": " + e.getMessage());
            for (Cell cell : cells) results.failed(cell.name(), contender.name(), CellRunner.describe(e));
        }
    }
}

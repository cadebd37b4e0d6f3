package dev.attune.bench;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures reads and listeners of the compatibility APIs over bare connections, on one node that it starts. */
@Command(
        name = "facade-load",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures the compatibility APIs, and the real servers that are named. Run it in the checkout.")
public final class FacadeLoad implements Callable<Integer> {
    private static final String OURS = "attune";
    private static final String THEIRS = "real server";
    private static final String EARLIER = "attune-earlier";
    // Below those that the system hands out to the load's connections: some protocols use ports beside theirs.
    private static final int FIRST_PORT = 21_000;
    private static final int FIRST_EARLIER_PORT = 21_200;
    private static final int FIRST_REAL_PORT = 21_500;
    private static final int READERS = 64;
    private static final int SINGLE_CHANGES = 21;
    private static final List<String> FACADES =
            Stream.of(Dialect.values()).map(each -> each.facade).distinct().toList();

    @Option(names = "--rounds", defaultValue = "5", description = "Default: 5")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "The measured time of reads. Default: 3")
    private int seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "8",
            description = "Seconds of reads before the first round. Default: 8")
    private int warmUpSeconds;

    @Option(names = "--reads-only", description = "Measures no listeners.")
    private boolean readsOnly;

    @Option(names = "--only", split = ",", description = "Of ${COMPLETION-CANDIDATES}.")
    private List<Dialect> only = List.of(Dialect.values());

    @Option(
            names = "--waiting",
            defaultValue = "10000",
            description = "Requests that wait at once; 0 skips this workload. Default: 10000")
    private int waiting;

    @Option(names = "--etcd", paramLabel = "PROGRAM")
    private @Nullable Path etcd;

    @Option(names = "--consul", paramLabel = "PROGRAM")
    private @Nullable Path consul;

    @Option(
            names = "--earlier",
            paramLabel = "BUILD",
            description = "Another build to measure: a checkout, a distribution, or its bin/attune.")
    private @Nullable Path earlier;

    private FacadeLoad() {}

    /** Prints a table. */
    public static void main(String[] arguments) {
        System.exit(run(arguments));
    }

    /** Returns the exit code. */
    static int run(String... arguments) {
        return new CommandLine(new FacadeLoad())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments);
    }

    /**
     * Who is measured in a protocol.
     *
     * @param writer takes the changes
     * @param heap measures it in bytes; null where that cannot be done
     */
    private record Served(
            String system,
            Dialect dialect,
            int port,
            String token,
            RestClient writer,
            @Nullable Callable<Double> heap) {
        InetSocketAddress address() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        }
    }

    @Override
    public Integer call() throws Exception {
        Path work = Files.createTempDirectory("attune-bench");
        List<String> systems = new ArrayList<>(List.of(OURS));
        if (consul != null || etcd != null) systems.add(THEIRS);
        if (earlier != null) systems.add(EARLIER);
        Results results = new Results(systems);
        List<Served> targets = new ArrayList<>();
        List<ContenderCluster> nodes = new ArrayList<>();
        try (RealServers real = new RealServers(work, FIRST_REAL_PORT)) {
            if (consul != null) real.consul(consul);
            if (etcd != null) real.etcd(etcd);
            nodes.add(startNode(OURS, Path.of(Contender.Attune.LAUNCHER), FIRST_PORT, work, targets));
            if (earlier != null)
                nodes.add(
                        startNode(EARLIER, Contender.Attune.findLauncher(earlier), FIRST_EARLIER_PORT, work, targets));
            for (Dialect each : only) {
                Integer port = real.ports().get(each);
                if (port != null)
                    targets.add(new Served(THEIRS, each, port, "none", RestClient.of("127.0.0.1:" + port), null));
            }
            for (int round = 0; round < rounds; round++) {
                for (Dialect dialect : only)
                    measure(
                            targets.stream()
                                    .filter(each -> each.dialect == dialect)
                                    .toList(),
                            round,
                            results);
                Collections.reverse(targets);
            }
            System.out.println(results.markdown());
            return 0;
        } finally {
            for (ContenderCluster each : nodes) each.close();
            FileTrees.delete(work);
        }
    }

    private int chooseWarmSeconds(Served served, int round) {
        return round == 0 && !served.system.equals(THEIRS) ? Math.max(1, warmUpSeconds) : 1;
    }

    /** Starts a node with all compatibility APIs, and adds the selected ones to the targets. */
    private ContenderCluster startNode(String system, Path launcher, int firstPort, Path work, List<Served> targets)
            throws Exception {
        Path directory = Files.createDirectory(work.resolve(system));
        List<String> options = FACADES.stream()
                .map(name -> "--facade=" + name + "=127.0.0.1:" + port(firstPort, name) + ",anonymous="
                        + directory.resolve("attune.token") + (name.equals("openfeature") ? ",app=fleet" : ""))
                .toList();
        var attune = Contender.Attune.launched("attune", launcher, options, directory);
        ContenderCluster cluster = ContenderCluster.start(attune, 1, directory);
        for (Dialect each : only)
            targets.add(
                    toTarget(system, each, port(firstPort, each.facade) + each.portsAbove, cluster, attune.token()));
        return cluster;
    }

    private static int port(int firstPort, String facade) {
        return firstPort + 10 * FACADES.indexOf(facade);
    }

    private static Served toTarget(String system, Dialect dialect, int port, ContenderCluster cluster, String token) {
        RestClient node = RestClient.of(cluster.endpoints().get(0)).withToken(token);
        return new Served(
                system,
                dialect,
                port,
                token,
                dialect.writesItself() ? RestClient.of("127.0.0.1:" + port) : node,
                () -> {
                    cluster.nodes().get(0).collect();
                    return node.metric("attune_heap_used_bytes");
                });
    }

    /** Runs each workload on all servers of one protocol, before the next workload starts. */
    private void measure(List<Served> servers, int round, Results results) throws Exception {
        Dialect dialect = servers.get(0).dialect;
        for (Served each : servers) {
            dialect.change(each.writer);
            results.add(dialect.label() + " reads (/s)", each.system, reads(each, chooseWarmSeconds(each, round)));
        }
        if (readsOnly || dialect == Dialect.SPRING_CONFIG) return;
        measureOneListener(servers, results);
        if (waiting > 0) for (Served each : servers) measureManyListeners(each, results);
    }

    /** The servers take turns with each change, because this process becomes faster while its code is compiled. */
    private static void measureOneListener(List<Served> servers, Results results) throws Exception {
        Map<Served, List<Double>> millis = new LinkedHashMap<>();
        for (int i = 0; i < SINGLE_CHANGES; i++)
            for (Served each : servers)
                try (ParkedRequests one = new ParkedRequests()) {
                    one.park(each.address(), waitingRequest(each), 1);
                    TimeUnit.MILLISECONDS.sleep(50);
                    millis.computeIfAbsent(each, first -> new ArrayList<>()).add(toTheLast(each, one));
                }
        millis.forEach((served, times) -> results.add(
                served.dialect.label() + " change to a listener (p50 ms)",
                served.system,
                RoundStatistics.percentile(times, 50)));
    }

    private void measureManyListeners(Served served, Results results) throws Exception {
        Dialect dialect = served.dialect;
        String name = dialect.label();
        // A port takes 10,000 connections, and the writer may need some of them.
        int count = dialect.writesItself() ? waiting - 10 : waiting;
        Callable<Double> heap = served.heap;
        double before = heap == null ? 0 : heap.call();
        try (ParkedRequests all = new ParkedRequests()) {
            all.park(served.address(), waitingRequest(served), count);
            all.settle(TimeUnit.SECONDS.toMillis(2));
            if (heap != null)
                results.add(
                        name + " heap for each that waits (KiB)", served.system, (heap.call() - before) / 1024 / count);
            results.add(name + " change to the last (ms)", served.system, toTheLast(served, all));
        }
    }

    private static Bytes waitingRequest(Served served) throws Exception {
        return served.dialect.change(served.writer).waitForNext().call();
    }

    /** From before the change is sent. */
    private static double toTheLast(Served served, ParkedRequests parked) throws IOException, InterruptedException {
        parked.settle(1);
        long sent = System.nanoTime();
        parked.await(served.dialect.change(served.writer).sign());
        return (System.nanoTime() - sent) / 1e6;
    }

    /** One thread keeps a request open on each connection: as many threads would take a quarter of a small machine. */
    private double reads(Served served, int warmSeconds) throws Exception {
        List<Dialect.Reader> readers = new ArrayList<>();
        ClosedLoopLoad.Call read = number -> {
            Dialect.Reader reader = readers.get((int) (number % READERS));
            try {
                reader.answer().run();
                reader.ask().run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        try {
            for (int i = 0; i < READERS; i++) readers.add(served.dialect.reader(served.address(), served.token));
            for (Dialect.Reader each : readers) each.ask().run();
            double unused = ClosedLoopLoad.rate(1, warmSeconds, read);
            return ClosedLoopLoad.rate(1, seconds, read);
        } finally {
            for (Dialect.Reader each : readers) each.connection().close();
        }
    }
}

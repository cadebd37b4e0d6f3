package dev.attune.bench;

import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Measures cells on one cluster, and prepares the cluster before the first round of each. Not thread-safe. */
final class CellRunner {
    private static final long IDLE_MILLIS = 3_000;
    private static final int WARM_CALLERS = 64;
    private static final int WARM_PROPAGATION_SECONDS = 2;
    private static final String APPLIED_WRITES = "attune_checked_writes_total{outcome=\"applied\"}";
    // By the name of their row.
    private static final List<Map.Entry<String, String>> COST_METRICS = List.of(
            Map.entry("log bytes", "attune_log_applied_bytes_total"),
            Map.entry("frames received", "attune_session_frames_received_total"),
            Map.entry("frames sent", "attune_session_frames_sent_total"),
            Map.entry("bytes allocated", "attune_heap_allocated_bytes_total"));

    private final Contender contender;
    private final ContenderCluster cluster;
    private final Results results;
    private final int seconds;
    private final int warmUpSeconds;
    private final Set<Cell> prepared = new HashSet<>();
    private boolean warm;
    // Each is null until a cell needs it.
    private @Nullable ApplicationLoad applications;
    private @Nullable WatcherGroup idleWatchers;

    CellRunner(Contender contender, ContenderCluster cluster, Results results, int seconds, int warmUpSeconds) {
        this.contender = contender;
        this.cluster = cluster;
        this.results = results;
        this.seconds = seconds;
        this.warmUpSeconds = warmUpSeconds;
    }

    ContenderCluster cluster() {
        return cluster;
    }

    /** Adds one round to the results, or a failure. */
    void run(Cell cell) throws InterruptedException {
        if (!contender.supports(cell.kind())) return;
        System.err.println(contender.name() + " " + cell.name());
        try {
            if (prepared.add(cell)) prepare(cell);
            else if (cell.kind() == Cell.Kind.FAILOVER) recover();
            measure(cell);
        } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
            String error = describe(e);
            System.err.println(
                    "FAILED " + cell.name() + " / " + contender.name() + ": " + error + "\n" + cluster.logs());
            results.failed(cell.name(), contender.name(), error);
        }
    }

    /** Returns an exception and its causes in one line. */
    static String describe(Throwable error) {
        StringBuilder text = new StringBuilder();
        for (Throwable each = error; each != null; each = each.getCause())
            text.append(text.isEmpty() ? "" : " <- ").append(each);
        return text.toString();
    }

    private void prepare(Cell cell) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (!warm && cell.needsWarmth()) {
            warmUp(cell, WARM_CALLERS, ClosedLoopLoad.write(cluster.peer()));
            warm = true;
        }
        switch (cell.kind()) {
            case IDLE_CPU -> TimeUnit.SECONDS.sleep(seconds);
            case IDLE_WATCHERS -> {
                double unused = findIdleWatchers(cell).timeChange();
                TimeUnit.SECONDS.sleep(Math.max(seconds, warmUpSeconds));
            }
            case RELEASES -> {
                double unused = ClosedLoopLoad.files(cluster.peer(), ClosedLoopLoad.WRITE_KEYS);
                warmUp(cell, cell.count(), ClosedLoopLoad.release(cluster.peer()));
            }
            case CONFIG_WRITES -> {
                ApplicationLoad load = findApplications();
                warmUp(cell, cell.count(), number -> load.publish());
            }
            case CONFIG_CHANGES -> {
                ApplicationLoad load = findApplications();
                warmUp(cell, cell.count(), _ -> load.change());
            }
            case CONFIG_READS -> warmUp(cell, cell.count(), findApplications()::read);
            case CONFIG_PROPAGATION -> {
                var unused = findApplications().timePropagation(WARM_PROPAGATION_SECONDS);
            }
            default -> {}
        }
    }

    private void warmUp(Cell cell, int callers, ClosedLoopLoad.Call call)
            throws IOException, InterruptedException, ExecutionException {
        // A read runs far less code than a write.
        int limit = cell.kind() == Cell.Kind.CONFIG_READS ? warmUpSeconds / 3 : warmUpSeconds;
        if (!WarmUp.run(cluster.nodes(), callers, limit, call))
            results.warn(
                    cell.name(),
                    contender.name(),
                    "the compilers were not quiet after the longest warm-up, " + limit + " s");
    }

    private ApplicationLoad findApplications()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (applications == null)
            applications = ApplicationLoad.start(cluster, contender.supports(Cell.Kind.CONFIG_PROPAGATION));
        return applications;
    }

    private WatcherGroup findIdleWatchers(Cell cell)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (idleWatchers == null) idleWatchers = WatcherGroup.connect(cluster, cell.count());
        return idleWatchers;
    }

    /** Restarts the leader that the previous round killed. */
    private void recover() throws IOException, InterruptedException, ExecutionException {
        cluster.restartKilled();
        double unused = ClosedLoopLoad.writeRate(cluster.peer(), 1, 1, 1);
        cluster.awaitIdle();
    }

    private void add(Cell cell, String unit, double value) {
        results.add(cell.name() + " " + unit, contender.name(), value);
    }

    private void measure(Cell cell) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Peer peer = cluster.peer();
        switch (cell.kind()) {
            case START -> add(cell, "(ms)", cluster.startMillis());
            case MEMORY -> {
                Thread.sleep(IDLE_MILLIS);
                add(cell, "(MiB resident)", cluster.residentMebibytes());
            }
            case IDLE_CPU, IDLE_WATCHERS -> {
                add(cell, "(% of a core)", 100 * cluster.measureCores(1_000L * seconds));
                if (idleWatchers != null) idleWatchers.requireWatching();
            }
            case RELEASES -> measureCalls(cell, ClosedLoopLoad.release(peer));
            case CONFIG_WRITES -> measureConfigWrites(cell, findApplications());
            case CONFIG_CHANGES -> {
                ApplicationLoad load = findApplications();
                measureCalls(cell, _ -> load.change());
                add(cell, "(MiB resident)", cluster.residentMebibytes());
            }
            case CONFIG_READS -> {
                ApplicationLoad load = findApplications();
                long begun = System.nanoTime();
                // Includes the calls that end late, because a slow server takes seconds for one.
                int reads =
                        ClosedLoopLoad.time(cell.count(), seconds, load::read).size();
                add(cell, "(/s)", reads * 1e9 / (System.nanoTime() - begun));
                add(cell, "(MiB resident)", cluster.residentMebibytes());
            }
            case CONFIG_PROPAGATION ->
                add(
                        cell,
                        "(p50 ms)",
                        RoundStatistics.percentile(findApplications().timePropagation(seconds), 50));
            case CONFIG_COLD -> measureColdChanges(cell);
            case WRITES -> add(cell, "(/s)", ClosedLoopLoad.writes(peer, cell.count(), seconds));
            case READS -> add(cell, "(/s)", ClosedLoopLoad.reads(peer, cell.count(), seconds));
            case PROPAGATION -> {
                List<Double> millis = ClosedLoopLoad.propagation(peer, cluster.connect(), seconds);
                add(cell, "(p50 ms)", RoundStatistics.percentile(millis, 50));
                add(cell, "(p99 ms)", RoundStatistics.percentile(millis, 99));
            }
            case FAN_OUT -> {
                List<Double> millis = ClosedLoopLoad.fanOut(cluster, cell.count(), seconds);
                add(cell, "(p50 ms to the last)", RoundStatistics.percentile(millis, 50));
            }
            case RESTART -> {
                add(cell, "loaded (s)", ClosedLoopLoad.files(peer, cell.count()));
                add(cell, "restarted (ms)", cluster.restart(cell.count() - 1, ClosedLoopLoad.FILE_BYTES));
                add(cell, "(MiB resident)", cluster.residentMebibytes());
            }
            case FAILOVER -> add(cell, "(ms)", ClosedLoopLoad.failover(cluster, cell.count()));
            case MANY_KEYS -> measureManyKeys(cell, peer);
        }
    }

    /** Also reports what a write costs all nodes together: their CPU time and context switches, and for Attune the metrics that its version has. */
    private void measureCalls(Cell cell, ClosedLoopLoad.Call call)
            throws IOException, InterruptedException, ExecutionException {
        String before = readMetrics();
        double cpuBefore = cluster.readCpuSeconds();
        ThreadUsage threadsBefore = ThreadUsage.read(cluster.nodes());
        long begun = System.nanoTime();
        List<Double> millis = ClosedLoopLoad.time(cell.count(), seconds, call);
        add(cell, "(/s)", millis.size() * 1e9 / (System.nanoTime() - begun));
        add(cell, "(p99 ms)", RoundStatistics.percentile(millis, 99));
        add(cell, "(slowest ms)", Collections.max(millis));
        String after = readMetrics();
        add(cell, "(server CPU µs per write)", (cluster.readCpuSeconds() - cpuBefore) * 1e6 / millis.size());
        double switches = (double) ThreadUsage.read(cluster.nodes()).countContextSwitchesSince(threadsBefore);
        add(cell, "(context switches per write)", switches / millis.size());
        for (Map.Entry<String, String> each : COST_METRICS)
            findIncrease(before, after, each.getValue())
                    .ifPresent(sum -> add(cell, "(" + each.getKey() + " per write)", sum / millis.size()));
    }

    /** Times the first changes of a node that has only created the files and accepted their instances. */
    private void measureColdChanges(Cell cell)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        ApplicationLoad load = findApplications();
        double cpuBefore = cluster.readCpuSeconds();
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < cell.count(); i++) millis.add(load.timeChange());
        add(cell, "(first change, ms)", millis.getFirst());
        add(cell, "(p50 ms)", RoundStatistics.percentile(millis, 50));
        add(cell, "(server CPU ms per change)", (cluster.readCpuSeconds() - cpuBefore) * 1e3 / millis.size());
    }

    /** Also reports how much each system did for its writes: a listener may skip changes, and Attune's instances vote. */
    private void measureConfigWrites(Cell cell, ApplicationLoad load)
            throws IOException, InterruptedException, ExecutionException {
        long writesBefore = load.countWrites();
        long callbacksBefore = load.countCallbacks();
        String before = readMetrics();
        measureCalls(cell, number -> load.publish());
        double writes = (double) (load.countWrites() - writesBefore);
        double callbacks = (double) (load.countCallbacks() - callbacksBefore);
        add(cell, "(% seen by an instance)", 100 * callbacks / ApplicationLoad.INSTANCES / writes);
        findIncrease(before, readMetrics(), APPLIED_WRITES)
                .ifPresent(voted -> add(cell, "(% voted on)", 100 * voted / writes));
    }

    /** Returns the metrics of all nodes of Attune, once the writes so far are in its audit chain; nothing for another system. */
    private String readMetrics() throws IOException, InterruptedException {
        if (!(contender instanceof Contender.Attune attune)) return "";
        RestClient rest = connectRest(attune);
        rest.call("GET", "/api/v1/audit?limit=1", "");
        StringBuilder metrics = new StringBuilder();
        for (String each : cluster.endpoints()) metrics.append(rest.at(each).call("GET", "/metrics", ""));
        return metrics.toString();
    }

    private static Optional<Double> findIncrease(String before, String after, String metric) {
        return findValue(before, metric)
                .flatMap(start -> findValue(after, metric).map(end -> end - start));
    }

    private static Optional<Double> findValue(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> Double.valueOf(line.substring(name.length())))
                .reduce(Double::sum);
    }

    private RestClient connectRest(Contender.Attune attune) {
        return RestClient.of(cluster.endpoints().get(0)).withToken(attune.token());
    }

    private void measureManyKeys(Cell cell, Peer peer)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        double few = ClosedLoopLoad.writeRate(peer, WARM_CALLERS, seconds, 1_000);
        ClosedLoopLoad.keys(peer, cell.count());
        if (contender instanceof Contender.Attune attune) {
            cluster.nodes().get(0).collect();
            add(cell, "(bytes of heap a key)", connectRest(attune).metric("attune_heap_used_bytes") / cell.count());
        }
        double many = ClosedLoopLoad.writeRate(peer, WARM_CALLERS, seconds, cell.count());
        add(cell, "(writes, of those with 1,000)", many / few);
    }
}

package dev.attune.e2e.campaign.writes;

import dev.attune.e2e.campaign.site.Site;
import dev.attune.e2e.campaign.site.SiteCluster;
import dev.attune.e2e.campaign.site.StoreAccess;
import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.RunConditions.FaultPeriod;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.outcome.WriteWorkload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The writers and instances of all environments on one cluster. */
public final class WriteLoad implements StoreAccess, AutoCloseable {
    // The SDK would log each bad value. A logger keeps its level only while it is referenced.
    private static final Logger SDK_LOG = Logger.getLogger("dev.attune.client");
    /** The metric step of the nodes, if an environment is protected. A canary stage then takes 4.5 seconds. */
    public static final int METRIC_STEP_MILLIS = 500;

    private static final int REVISIONS_KEPT = 100;
    // After a fault, a node may have to start and catch up, and the cluster to elect a leader.
    private static final long RECOVERY_MILLIS = 20_000;

    private final SiteCluster cluster;
    private final WorkloadContext context;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<EnvironmentLoad> environments = new ArrayList<>();
    private final List<FaultPeriod> nodeFaults = new ArrayList<>();

    public WriteLoad(Site site, SiteCluster cluster, WriteWorkload workload) throws IOException {
        SDK_LOG.setLevel(Level.OFF);
        this.cluster = cluster;
        this.context = new WorkloadContext(site, cluster, workload);
    }

    /**
     * Creates the environments on a healthy cluster, and starts to write.
     *
     * @param protectedCount how many of them are protected
     */
    public void start(int count, int protectedCount, long seed) throws InterruptedException, ExecutionException {
        Random random = new Random(seed);
        List<Callable<Boolean>> preparations = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            EnvironmentLog log = new EnvironmentLog("env" + i, i <= protectedCount);
            EnvironmentLoad environment = new EnvironmentLoad(context, threads, log, random.nextLong());
            environments.add(environment);
            preparations.add(() -> {
                environment.prepare();
                return true;
            });
        }
        for (Future<Boolean> each : threads.invokeAll(preparations)) each.get();
        environments.forEach(EnvironmentLoad::startWriters);
    }

    /** Returns the time from which the histories count. */
    public Instant startTime() {
        return context.start();
    }

    /** Returns the number of writes so far that were not turned away as busy. */
    public long countWrites() {
        return environments.stream().mapToLong(each -> each.log().countWrites()).sum();
    }

    @Override
    public long write(Duration timeout) throws IOException, InterruptedException, TimeoutException {
        return cluster.calls()
                .insist("PUT", "/api/v1/kv/probe", "1", timeout)
                .path("revision")
                .asLong();
    }

    @Override
    public void compact() throws IOException, InterruptedException, TimeoutException {
        Duration timeout = Duration.ofSeconds(5);
        long revision = Math.max(1, write(timeout) - REVISIONS_KEPT);
        cluster.calls().insist("POST", "/api/v1/kv/compact", "{\"revision\": " + revision + "}", timeout);
    }

    /** Records the time of a fault, by {@link System#nanoTime}. */
    public void recordNodeFault(long fromNanos, long untilNanos) {
        nodeFaults.add(new FaultPeriod(context.toMillis(fromNanos), context.toMillis(untilNanos) + RECOVERY_MILLIS));
    }

    /** Stops writing, and returns the histories by environment. The cluster must be healthy again. */
    public Map<String, WriteHistory> finish() throws InterruptedException, ExecutionException {
        context.heal();
        Map<String, Future<WriteHistory>> pending = new LinkedHashMap<>();
        for (EnvironmentLoad each : environments)
            pending.put(each.log().environment(), threads.submit(() -> each.finish(nodeFaults)));
        Map<String, WriteHistory> histories = new LinkedHashMap<>();
        for (var each : pending.entrySet())
            histories.put(each.getKey(), each.getValue().get());
        return histories;
    }

    /** Returns the violations that the rollouts of an environment have shown. Call it after {@link #finish}. */
    public List<Violation> listStageViolations(String environment) {
        return environments.stream()
                .map(EnvironmentLoad::log)
                .filter(each -> each.environment().equals(environment))
                .flatMap(each -> each.stages().listViolations().stream())
                .toList();
    }

    /** Returns how many protected writes had a failed first test. */
    public int countSecondTests() {
        return environments.stream()
                .mapToInt(each -> each.log().stages().countSecondTests())
                .sum();
    }

    @Override
    public void close() throws IOException {
        context.close();
        threads.shutdownNow();
    }
}

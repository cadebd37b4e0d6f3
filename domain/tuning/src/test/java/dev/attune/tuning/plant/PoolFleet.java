package dev.attune.tuning.plant;

import dev.attune.harness.load.Noise;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.tuning.policy.PolicyReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A queueing model of a Spring service in virtual time. Requests arrive at random, whatever the response time, and wait for a
 * connection of their instance's pool. All pools share one database, which slows down beyond its capacity.
 */
final class PoolFleet {
    static final PolicyReader READER = new PolicyReader(new Language());
    static final String REQUESTS = "http_server_requests_seconds";
    static final long STEP_MILLIS = 10_000;
    private static final double TIMEOUT_SECONDS = 5;

    /** One instance. Tests set its behaviour. */
    static final class Instance {
        final String id;
        double pool;
        double slowdown = 1;
        double errorShare = 0.002;
        boolean hangs;
        boolean crashed;
        private double queue;
        private double active;

        Instance(String id, double pool) {
            this.id = id;
            this.pool = pool;
        }
    }

    final List<Instance> instances = new ArrayList<>();
    SignalStore store = newStore();
    long nowMillis = 1_700_000_400_000L;

    /** Requests per second and instance. */
    double load;

    double querySeconds = 0.2;

    /** The number of concurrent queries that the database runs without slowing down. */
    double databaseCapacity = 1_000;

    /** Responses that succeeded within a second. */
    double good;

    /** Whether a table is locked, so that no query finishes. */
    boolean locked;

    /** The relative standard deviation of the reported completions in one step, as with few requests. */
    double reportNoise;

    private final Noise noise;

    PoolFleet(long seed, double pool, double load) {
        this.noise = new Noise(seed);
        this.load = load;
        for (String id : List.of("a", "b", "c")) instances.add(new Instance(id, pool));
    }

    /** Returns an empty store, as a new leader has it. */
    static SignalStore newStore() {
        SignalStore store = new SignalStore("prod/orders", SignalLimits.DEFAULT);
        store.want(List.of(Selector.of(REQUESTS), Selector.of("pool_active"), Selector.of("pool_pending")), List.of());
        return store;
    }

    List<String> ids() {
        return instances.stream().map(each -> each.id).toList();
    }

    /** Runs for one metric step and reports it. */
    void step() {
        double[] succeeded = new double[instances.size()];
        double[] failed = new double[instances.size()];
        double[] seconds = new double[instances.size()];
        for (int second = 0; second < STEP_MILLIS / 1_000; second++) {
            double excess = instances.stream().mapToDouble(each -> each.active).sum() / databaseCapacity;
            double query = querySeconds * StrictMath.pow(Math.max(1, excess), 1.5);
            for (int i = 0; i < instances.size(); i++) {
                Instance instance = instances.get(i);
                double service = query * instance.slowdown;
                instance.queue += noise.poisson(load);
                double served = Math.min(instance.queue, instance.pool / service);
                if (locked) served = 0;
                instance.active = locked ? instance.pool : served * service;
                double timedOut = Math.max(0, instance.queue - served - TIMEOUT_SECONDS * load);
                instance.queue -= served + timedOut;
                double latency = service + Math.min(TIMEOUT_SECONDS, service * instance.queue / instance.pool);
                double errors = Math.min(served, noise.poisson(served * instance.errorShare));
                succeeded[i] += served - errors;
                failed[i] += errors + timedOut;
                seconds[i] += latency * 1_000 / STEP_MILLIS;
                if (latency < 1) good += served - errors;
            }
        }
        for (int i = 0; i < instances.size(); i++) report(instances.get(i), succeeded[i], failed[i], seconds[i]);
        nowMillis += STEP_MILLIS;
    }

    private void report(Instance instance, double succeeded, double failed, double seconds) {
        if (instance.crashed) return;
        double latency = seconds * StrictMath.exp(0.04 * noise.normal());
        double scatter = reportNoise == 0 ? 1 : StrictMath.exp(reportNoise * noise.normal());
        offerRequests(instance, "SUCCESS", latency, instance.hangs ? 0 : succeeded * scatter);
        if (failed > 0 && !instance.hangs) offerRequests(instance, "SERVER_ERROR", latency, failed);
        offer(new Sample.Gauge(SeriesId.of("pool_active", instance.id), nowMillis, instance.active));
        offer(new Sample.Gauge(SeriesId.of("pool_pending", instance.id), nowMillis, instance.queue));
    }

    private void offerRequests(Instance instance, String outcome, double seconds, double count) {
        SeriesId series = new SeriesId(REQUESTS, instance.id, new TreeMap<>(Map.of("outcome", outcome)));
        offer(new Sample.Distribution(
                series, nowMillis, new double[] {seconds}, new double[] {Math.rint(count)}, false));
    }

    private void offer(Sample sample) {
        store.offer("prod/orders", sample, nowMillis);
    }
}

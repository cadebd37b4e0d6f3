package dev.attune.autopilot.tuning.engine;

import dev.attune.model.signal.Measurement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;

/**
 * One instance of a Spring service whose requests queue for a pool, in virtual time. It reports the metrics of the starter. The arrivals
 * depend only on the seed. Times are in seconds. Not thread-safe.
 */
final class PooledInstance {
    private static final int JETTY_LEASED_THREADS = 2;

    private final Service service;
    private final SplittableRandom arrivals;
    private final SplittableRandom durations;
    private final Queue<Double> waiting = new ArrayDeque<>();
    private final Queue<Task> running = new PriorityQueue<>(Comparator.comparingDouble(Task::end));
    private final double[] workersBusyUntil;
    private final Map<Integer, List<Double>> responses = new TreeMap<>();
    private final List<Double> waits = new ArrayList<>();
    private final List<Double> usages = new ArrayList<>();
    private double now;
    private double nextArrival;
    private int started;
    private int completed;
    private int size;
    private int requests;
    private int good;

    /** The kinds of pools, with the preset that tunes each and the time within which a response is good. */
    enum Pool {
        EXECUTOR("spring.task.execution.pool.core-size", "preset: executor, envelope: [4, 16]", 8),
        JETTY("server.jetty.threads.max", "preset: web-threads, server: jetty, envelope: [8, 40]", 8),
        CONNECTIONS("spring.datasource.hikari.maximum-pool-size", "preset: connection-pool, envelope: [2, 40]", 2.5);

        final String key;
        final String policy;
        final double goodSeconds;

        Pool(String key, String policy, double goodSeconds) {
            this.key = key;
            this.policy = policy;
            this.goodSeconds = goodSeconds;
        }
    }

    /**
     * A service and its load.
     *
     * @param rate the requests per second at a time
     * @param knee the number of concurrent tasks that doubles the duration of each; 0 without contention
     * @param workers how many queries the database runs at a time; 0 for no limit
     * @param queueLimit an executor's queue capacity, or the seconds that a request waits for a connection
     * @param varies whether the durations are distributed exponentially, which makes every measurement noisy
     */
    record Service(
            Pool pool,
            int declared,
            DoubleUnaryOperator rate,
            double workSeconds,
            int knee,
            int workers,
            int queueLimit,
            boolean varies) {
        Service(
                Pool pool,
                int declared,
                DoubleUnaryOperator rate,
                double workSeconds,
                int knee,
                int workers,
                int queueLimit) {
            this(pool, declared, rate, workSeconds, knee, workers, queueLimit, false);
        }

        Service withVaryingWork() {
            return new Service(pool, declared, rate, workSeconds, knee, workers, queueLimit, true);
        }
    }

    private record Task(double arrival, double start, double end) {}

    PooledInstance(Service service, long seed) {
        this.service = service;
        this.arrivals = new SplittableRandom(seed);
        this.durations = arrivals.split();
        this.workersBusyUntil = new double[service.workers];
        this.size = service.declared;
        this.nextArrival = arrivals.nextExponential() / service.rate.applyAsDouble(now);
    }

    void resize(int value) {
        size = value;
    }

    /** Lets time pass while requests arrive. */
    void runUntil(double end) {
        while (true) {
            while (!waiting.isEmpty() && running.size() < countSlots()) start(waiting.remove());
            double nextEnd = running.isEmpty() ? Double.MAX_VALUE : running.element().end;
            double nextTimeout = service.pool == Pool.CONNECTIONS && !waiting.isEmpty()
                    ? waiting.element() + service.queueLimit
                    : Double.MAX_VALUE;
            now = Math.min(Math.min(end, nextArrival), Math.min(nextEnd, nextTimeout));
            if (now == end) return;
            if (now == nextEnd) finish(running.remove());
            else if (now == nextTimeout) timeOut(waiting.remove());
            else arrive();
        }
    }

    /** Ends the load, and returns the share of the requests that got a good response. */
    double measureGoodShare() {
        nextArrival = Double.MAX_VALUE;
        runUntil(now + service.pool.goodSeconds);
        return (double) good / requests;
    }

    private int countSlots() {
        return service.pool == Pool.JETTY ? size - JETTY_LEASED_THREADS : size;
    }

    private void arrive() {
        requests++;
        nextArrival += arrivals.nextExponential() / service.rate.applyAsDouble(now);
        // As in the JDK, a task that finds the queue full gets a further thread.
        if (service.pool == Pool.EXECUTOR && waiting.size() >= service.queueLimit) start(now);
        else waiting.add(now);
    }

    private void start(double arrival) {
        double crowding = service.knee == 0 ? 0 : (running.size() + 1.0) / service.knee;
        double seconds = service.workSeconds * (1 + crowding * crowding);
        if (service.varies) seconds *= durations.nextExponential();
        else if (service.pool == Pool.CONNECTIONS) seconds *= durations.nextDouble(0.7, 1.3);
        double end = now + seconds;
        if (service.workers > 0) {
            int worker = started++ % service.workers;
            end = Math.max(now, workersBusyUntil[worker]) + seconds;
            workersBusyUntil[worker] = end;
        }
        waits.add(now - arrival);
        running.add(new Task(arrival, now, end));
    }

    private void finish(Task task) {
        completed++;
        if (now - task.arrival <= service.pool.goodSeconds) good++;
        usages.add(now - task.start);
        // The application does not see the time in Jetty's queue.
        respond(200, now - (service.pool == Pool.JETTY ? task.start : task.arrival));
    }

    private void timeOut(double arrival) {
        waits.add(now - arrival);
        respond(503, now - arrival);
    }

    private void respond(int status, double seconds) {
        responses.computeIfAbsent(status, _ -> new ArrayList<>()).add(seconds);
    }

    /** Returns the metrics since the last report. */
    List<Measurement> report() {
        List<Measurement> report = new ArrayList<>(
                switch (service.pool) {
                    case EXECUTOR ->
                        List.of(
                                toGauge("adapter_executor_waiting", waiting.size()),
                                toGauge("adapter_executor_active", running.size()),
                                toGauge("adapter_executor_queue_capacity", service.queueLimit),
                                new Measurement(
                                        "adapter_executor_completed_total",
                                        new TreeMap<>(),
                                        0,
                                        Measurement.Counter.of(completed)));
                    case JETTY ->
                        List.of(
                                toGauge("adapter_jetty_waiting", waiting.size()),
                                toGauge("adapter_jetty_active", running.size() + JETTY_LEASED_THREADS));
                    case CONNECTIONS ->
                        List.of(
                                toGauge("hikaricp_connections_active", running.size()),
                                toTimer("hikaricp_connections_acquire_seconds", Map.of(), waits),
                                toTimer("hikaricp_connections_usage_seconds", Map.of(), usages));
                });
        report.add(toGauge(
                "attune_requests_in_progress", running.size() + (service.pool == Pool.JETTY ? 0 : waiting.size())));
        responses.forEach((status, seconds) -> report.add(
                toTimer("http_server_requests_seconds", Map.of("uri", "/work", "status", status.toString()), seconds)));
        responses.values().forEach(List::clear);
        waits.clear();
        usages.clear();
        return report;
    }

    private static Measurement toGauge(String name, double value) {
        return new Measurement(name, new TreeMap<>(), 0, Measurement.Gauge.of(value));
    }

    private static Measurement toTimer(String name, Map<String, String> labels, List<Double> seconds) {
        double[] mean = {seconds.stream().mapToDouble(each -> each).average().orElse(0)};
        return new Measurement(
                name, new TreeMap<>(labels), 0, Measurement.Histogram.of(mean, new double[] {seconds.size()}, false));
    }
}

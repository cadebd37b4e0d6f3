package dev.attune.http.metrics;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The latency and failures of HTTP requests, for each route that was called. Thread-safe. */
public final class RequestMetrics {
    private final Map<String, Meters> byRoute = new ConcurrentHashMap<>();

    private final List<Pool> pools = new CopyOnWriteArrayList<>();

    private record Pool(LongSupplier working, LongSupplier queued) {}

    private record Meters(Histogram time, AtomicLong failures) {}

    public void record(String route, int status, long nanos) {
        Meters meters = byRoute.computeIfAbsent(route, first -> new Meters(new Histogram(), new AtomicLong()));
        meters.time.record(nanos);
        if (status >= 500) meters.failures.incrementAndGet();
    }

    /** Includes a pool of worker threads in the gauges. */
    public void addWorkers(LongSupplier working, LongSupplier queued) {
        pools.add(new Pool(working, queued));
    }

    public void writeTo(MetricsText out) {
        out.gauge("attune_requests_working", "Requests that occupy a worker thread", sum(Pool::working));
        out.gauge("attune_requests_queued", "Requests that wait for a worker thread", sum(Pool::queued));
        Map<String, Meters> sorted = new TreeMap<>(byRoute);
        var time = out.family("attune_request_seconds", "histogram", "Time until an answer over HTTP begins");
        sorted.forEach((route, meters) -> meters.time.writeTo(time, MetricsText.label("route", route)));
        var failures = out.family("attune_request_failures_total", "counter", "Answers with a status of 500 or more");
        sorted.forEach((route, meters) -> failures.sample(MetricsText.label("route", route), meters.failures.get()));
    }

    private long sum(Function<Pool, LongSupplier> gauge) {
        return pools.stream().map(gauge).mapToLong(LongSupplier::getAsLong).sum();
    }
}

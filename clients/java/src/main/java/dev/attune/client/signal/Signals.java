package dev.attune.client.signal;

import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.model.signal.MetricNames;
import dev.attune.model.signal.RouteLabels;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;

/**
 * The metrics of an application, used by guarded rollouts and tuning policies. The SDK reports them every 10 seconds by
 * default; the token needs the permission {@code report}. While no node is reachable, metrics are dropped and the
 * application is never blocked.
 *
 * <p>Names follow Prometheus: the counter {@code orders.failed} becomes {@code orders_failed_total}, and the timer
 * {@code orders.latency} becomes {@code orders_latency_seconds}. Thread-safe.
 */
public final class Signals {
    /**
     * The maximum number of counters, timers and gauges. Additional meters work but are not reported. Timers with the labels of a route and
     * a status have a second such limit, beyond which their requests are reported under the route {@code OTHER}.
     */
    public static final int METERS_MAX = 2_000;

    private static final System.Logger LOG = System.getLogger(Signals.class.getName());
    private static final int LINES_MAX = 2_000;
    private static final int FRAME_MEASUREMENTS_MAX = 500;
    private static final long FRAME_BYTES_MAX = 1 << 20;

    private static final List<String> ROUTE_LABELS = List.of("uri", "http_route", "route", "path", "handler");
    private static final List<String> STATUS_LABELS =
            List.of("status", "http_response_status_code", "status_code", "code");
    private static final int OVERFLOW_TIMERS_MAX = 200;

    private final Voice voice;
    private final Executor worker;
    private final long intervalNanos;
    private final Map<Id, Object> meters = new ConcurrentHashMap<>();
    private final CopyOnWriteArrayList<SignalSource> sources = new CopyOnWriteArrayList<>();
    private final ArrayBlockingQueue<LogLine> lines = new ArrayBlockingQueue<>(LINES_MAX);
    private final AtomicInteger requestTimers = new AtomicInteger();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicBoolean full = new AtomicBoolean();
    private final AtomicBoolean collecting = new AtomicBoolean();
    private final AtomicLong nextNanos = new AtomicLong(Long.MIN_VALUE);

    /** Sends measurements. Internal. */
    @FunctionalInterface
    public interface Voice {
        /** Sends a report. Returns false if the client is disconnected. */
        boolean tell(List<Measurement> measurements, List<LogLine> lines);
    }

    private record Id(String name, SortedMap<String, String> labels) {}

    /**
     * Internal: use {@code Config.signals()}.
     *
     * @param worker collects the measurements
     * @param interval the time between two reports
     */
    public Signals(Voice voice, Executor worker, Duration interval) {
        if (interval.compareTo(Duration.ofMillis(500)) < 0 || interval.compareTo(Duration.ofMinutes(1)) > 0)
            throw new IllegalArgumentException("interval: " + interval + " (expected: 500 ms..1 min)");
        this.voice = voice;
        this.worker = worker;
        this.intervalNanos = interval.toNanos();
    }

    /** Returns the counter with this name and these labels. Labels are pairs: {@code "method", "GET"}. */
    public Counter counter(String name, String... labels) {
        return meter(new Id(MetricNames.metric(name, "", true), labels(labels)), Counter.class, new Counter());
    }

    /** Returns the timer with this name and these labels. */
    public Timer timer(String name, String... labels) {
        Id id = new Id(MetricNames.metric(name, "s", false), labels(labels));
        String route = findLabel(id, ROUTE_LABELS);
        String status = findLabel(id, STATUS_LABELS);
        if (route.isEmpty()
                || status.isEmpty()
                || meters.containsKey(id)
                || RouteLabels.isProbe(id.labels.getOrDefault(route, ""))) return meter(id, Timer.class, new Timer());
        if (requestTimers.get() >= METERS_MAX)
            id = new Id(id.name, labels(route, RouteLabels.OVERFLOW, status, id.labels.getOrDefault(status, "")));
        if (requestTimers.get() < METERS_MAX + OVERFLOW_TIMERS_MAX && meters.putIfAbsent(id, new Timer()) == null)
            requestTimers.incrementAndGet();
        return meter(id, Timer.class, new Timer());
    }

    /** Returns the first of these labels that a meter has, or an empty string. */
    private static String findLabel(Id id, List<String> labels) {
        return labels.stream()
                .filter(each -> id.labels.get(each) != null)
                .findFirst()
                .orElse("");
    }

    /** Registers a gauge that calls {@code level} for each report. Replaces a gauge with the same name and labels. */
    public void gauge(String name, DoubleSupplier level, String... labels) {
        Id id = new Id(MetricNames.metric(name, "", false), labels(labels));
        if (hasRoomFor(id)) meters.put(id, level);
    }

    /** Adds the measurements of another library to each report. Returns a {@code Runnable} that removes the source. */
    public Runnable source(SignalSource source) {
        sources.add(source);
        return () -> sources.remove(source);
    }

    /** Adds the heap and thread metrics of this JVM, under Micrometer's names. */
    public void jvm() {
        gauge("jvm.memory.used.bytes", () -> heap().getUsed(), "area", "heap");
        gauge("jvm.memory.max.bytes", () -> heap().getMax(), "area", "heap");
        gauge(
                "jvm.threads.live.threads",
                () -> ManagementFactory.getThreadMXBean().getThreadCount());
    }

    private static MemoryUsage heap() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    }

    /**
     * Reports a log line. The server counts lines by level and by template. When the queue is full, new lines are
     * dropped. Errors are the last to be dropped.
     */
    public void log(String level, String text) {
        LogLine line = new LogLine(0, level, text);
        boolean room = line.level().equals("ERROR") || lines.size() < LINES_MAX / 2;
        if (!room || !lines.offer(line)) dropped.incrementAndGet();
    }

    /** Returns the number of dropped log lines and measurements. */
    public long dropped() {
        return dropped.get();
    }

    private boolean hasRoomFor(Id id) {
        if (meters.size() - requestTimers.get() < METERS_MAX || meters.containsKey(id)) return true;
        if (!full.getAndSet(true))
            LOG.log(
                    System.Logger.Level.WARNING,
                    id.name + " and all later meters are not reported: the limit is " + METERS_MAX);
        return false;
    }

    private <T> T meter(Id id, Class<T> type, T made) {
        if (!hasRoomFor(id)) return made;
        Object present = meters.putIfAbsent(id, made);
        if (present == null) return made;
        if (type.isInstance(present)) return type.cast(present);
        throw new IllegalArgumentException(
                id.name + ": is a " + present.getClass().getSimpleName() + " (expected: " + type.getSimpleName() + ")");
    }

    private static SortedMap<String, String> labels(String... pairs) {
        if (pairs.length % 2 != 0)
            throw new IllegalArgumentException(
                    "labels: " + pairs.length + " texts (expected: pairs of a name and a value)");
        SortedMap<String, String> labels = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) labels.put(MetricNames.label(pairs[i]), pairs[i + 1]);
        return Collections.unmodifiableSortedMap(labels);
    }

    /** Sends a report if one is due. Internal: the client calls this automatically. */
    public void tick(long nowNanos) {
        long next = nextNanos.get();
        if (next != Long.MIN_VALUE && nowNanos - next < 0) return;
        nextNanos.set((next == Long.MIN_VALUE || nowNanos - next > intervalNanos ? nowNanos : next) + intervalNanos);
        // A source that is still collecting is reported in the next interval.
        if (!collecting.compareAndSet(false, true)) return;
        try {
            worker.execute(() -> {
                try {
                    tell();
                } finally {
                    collecting.set(false);
                }
            });
        } catch (RuntimeException stopped) {
            collecting.set(false);
        }
    }

    private void tell() {
        List<Measurement> all = new ArrayList<>();
        meters.forEach((id, meter) -> all.add(new Measurement(id.name, id.labels, 0, value(id, meter))));
        for (SignalSource each : sources) {
            try {
                each.collect(all::add);
            } catch (Throwable e) {
                LOG.log(System.Logger.Level.WARNING, "a source of measurements failed", e);
            }
        }
        List<LogLine> logged = new ArrayList<>();
        lines.drainTo(logged);
        send(all, logged);
    }

    private static Measurement.Value value(Id id, Object meter) {
        if (meter instanceof Counter counter) return counter.value();
        if (meter instanceof Timer timer) return timer.take();
        try {
            return Measurement.Gauge.of(((DoubleSupplier) meter).getAsDouble());
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.DEBUG, id.name + ": the gauge failed", e);
            return Measurement.Gauge.of(Double.NaN);
        }
    }

    private void send(List<Measurement> all, List<LogLine> logged) {
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            bytes += 200;
            if (all.get(i).value() instanceof Measurement.Histogram spread) bytes += 16L * spread.values().length;
            boolean last = i == all.size() - 1;
            if (!last && i - from + 1 < FRAME_MEASUREMENTS_MAX && bytes < FRAME_BYTES_MAX) continue;
            if (!voice.tell(all.subList(from, i + 1), List.of())) dropped.addAndGet(i + 1L - from);
            from = i + 1;
            bytes = 0;
        }
        bytes = 0;
        from = 0;
        for (int i = 0; i < logged.size(); i++) {
            bytes += 3L * logged.get(i).text().length() + 20;
            if (i < logged.size() - 1 && bytes < FRAME_BYTES_MAX) continue;
            if (!voice.tell(List.of(), logged.subList(from, i + 1))) dropped.addAndGet(i + 1L - from);
            from = i + 1;
            bytes = 0;
        }
    }
}

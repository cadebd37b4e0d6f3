package dev.attune.autopilot.scrape;

import dev.attune.autopilot.signals.IngestResult;
import dev.attune.autopilot.signals.SignalBatch;
import dev.attune.autopilot.signals.SignalNode;
import dev.attune.autopilot.signals.SignalOrigin;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.signal.Measurement;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrapes the metrics endpoints of instances, on the leader. Each target is scraped once per interval, at its own
 * offset to spread the load. The metric {@code up} is 1 for a target that responds in time, and otherwise 0.
 */
public final class Scraper {
    private static final Logger LOG = LoggerFactory.getLogger(Scraper.class);
    private static final int SAMPLES_MAX = 10_000;
    private static final int TARGETS_MAX = 1_000;
    private static final long TICK_MILLIS = 250;

    private final SignalNode signals;
    private final BooleanSupplier leading;
    private final Duration interval;
    private final ScrapeClient client;
    private final MemoryPool memory;
    private final Set<ScrapeTarget> inProgress = ConcurrentHashMap.newKeySet();
    // The applications whose skipped lines were logged.
    private final Set<SignalScope> incomplete = new HashSet<>();
    private final Map<ScrapeTarget, Long> dueNanos = new HashMap<>();
    private int skipped;

    /**
     * @param signals lists the targets, and ingests their metrics
     * @param interval the scrape interval; at least 500 ms
     */
    public Scraper(SignalNode signals, BooleanSupplier leading, Duration interval, MemoryPool memory) {
        if (interval.compareTo(Duration.ofMillis(500)) < 0 || interval.compareTo(Duration.ofMinutes(5)) > 0)
            throw new IllegalArgumentException("interval: " + interval + " (expected: 500 ms..5 min)");
        this.signals = signals;
        this.memory = memory;
        this.leading = leading;
        this.interval = interval;
        this.client = new ScrapeClient(Duration.ofMillis(Math.min(5_000, interval.toMillis() * 4 / 5)));
    }

    public void start(ScheduledExecutorService timer) {
        timer.scheduleWithFixedDelay(() -> tick(System.nanoTime()), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Scrapes the targets that are due. Must not be called concurrently. */
    void tick(long nowNanos) {
        if (!leading.getAsBoolean()) {
            dueNanos.clear();
            return;
        }
        List<ScrapeTarget> now = targets();
        dueNanos.keySet().retainAll(Set.copyOf(now));
        for (ScrapeTarget each : now) {
            Long due = dueNanos.get(each);
            if (due == null) {
                long within = Math.floorMod(each.hashCode() * 0x9E3779B97F4A7C15L, interval.toNanos());
                dueNanos.put(each, nowNanos + within);
            } else if (nowNanos - due >= 0) {
                dueNanos.put(each, Math.max(due, nowNanos - interval.toNanos()) + interval.toNanos());
                if (inProgress.add(each)) scrape(each);
            }
        }
    }

    private List<ScrapeTarget> targets() {
        List<ScrapeTarget> all = new ArrayList<>();
        List<SignalNode.Exposed> configured = signals.listScrapeTargets();
        int skippedNow = Math.max(0, configured.size() - TARGETS_MAX);
        if (skippedNow > 0 && skippedNow != skipped)
            LOG.warn("event=scrape-targets-skipped count={} limit={}", skippedNow, TARGETS_MAX);
        skipped = skippedNow;
        for (SignalNode.Exposed each : selectWithinLimit(configured)) {
            try {
                all.add(new ScrapeTarget(each.scope(), each.instance(), URI.create(each.address())));
            } catch (IllegalArgumentException e) {
                LOG.debug("event=scrape-unusable address={}", each.address(), e);
            }
        }
        return all;
    }

    /** Above the limit, the applications with the most targets lose some. */
    static List<SignalNode.Exposed> selectWithinLimit(List<SignalNode.Exposed> configured) {
        if (configured.size() <= TARGETS_MAX) return configured;
        Map<SignalScope, Integer> counts = new HashMap<>();
        Map<Integer, List<SignalNode.Exposed>> byRank = new TreeMap<>();
        for (SignalNode.Exposed each : configured)
            byRank.computeIfAbsent(counts.merge(each.scope(), 1, Integer::sum), rank -> new ArrayList<>())
                    .add(each);
        return byRank.values().stream().flatMap(List::stream).limit(TARGETS_MAX).toList();
    }

    private void scrape(ScrapeTarget target) {
        Reservation held = memory.reservation();
        client.fetch(target.address(), bytes -> reserve(held, bytes))
                .handle((page, failure) -> take(target, page, failure, held))
                .thenCompose(stored -> stored)
                .whenComplete((stored, lost) -> {
                    held.close();
                    inProgress.remove(target);
                    if (lost != null) LOG.debug("event=scrape-lost target={}", target.address(), lost);
                });
    }

    private boolean reserve(Reservation held, long bytes) {
        if (held.tryResize(bytes)) return true;
        memory.countRefusal();
        return false;
    }

    private synchronized void logSkipped(ScrapeTarget target, int lines) {
        if (incomplete.add(target.scope()))
            LOG.warn(
                    "event=scrape-incomplete target={} skippedLines={} samplesMax={}",
                    target.address(),
                    lines,
                    SAMPLES_MAX);
    }

    // One response at a time, because its measurements take many times its size.
    private synchronized CompletableFuture<IngestResult> take(
            ScrapeTarget target, @Nullable String page, @Nullable Throwable failure, Reservation held) {
        List<Measurement> measurements = new ArrayList<>();
        if (page != null) {
            PrometheusText.Page read = PrometheusText.read(page, SAMPLES_MAX);
            measurements.addAll(read.measurements());
            if (read.malformed() > 0) logSkipped(target, read.malformed());
        } else LOG.debug("event=scrape-failed target={}", target.address(), failure);
        measurements.add(Measurement.now("up", Map.of(), Measurement.Gauge.of(page == null ? 0 : 1)));
        SignalOrigin source =
                new SignalOrigin(target.scope(), target.instance(), Collections.emptySortedMap(), "scrape");
        SignalBatch batch = new SignalBatch(source, measurements, List.of());
        // The store counts the batch while it waits.
        held.close();
        return signals.take(List.of(batch), batch.bytes());
    }
}

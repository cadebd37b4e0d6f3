package dev.attune.autopilot.signals;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.http.memory.Reservation;
import dev.attune.model.signal.Measurement;
import dev.attune.model.wire.Encoder;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Reduces the metrics that a node forwards to one leader. Metrics that the leader stores as time series are always forwarded. Of the others, the
 * leader only needs to know which instance has which series: they are forwarded when a sender's series change, and once in {@value #REFRESH_STEPS}
 * steps. Thread-safe.
 */
final class MetricReducer {
    static final int REFRESH_STEPS = 6;
    private static final int REPORTS_MAX = 50_000;
    private static final int REPORT_BYTES = 300;
    private static final int LOOKUPS_PER_STEP = 10;

    private final Leader leader;
    private final Steps steps;
    private final Executor workers;
    private final Reservation held;
    private final Map<SignalScope, CompletableFuture<Predicate<String>>> storedNames = new HashMap<>();
    // By fingerprint, the oldest first.
    private final Map<Long, Forwarded> forwarded = new LinkedHashMap<>();
    private long lookupPeriod;

    /** The calls to the leader. Called on any thread; must not block. */
    interface Leader {
        /** Returns the names of the metrics that get time series.  */
        CompletableFuture<Set<String>> listStoredMetrics(SignalScope scope);

        CompletableFuture<IngestResult> take(List<SignalBatch> batches);
    }

    private record Forwarded(long period, IngestResult result) {}

    MetricReducer(Leader leader, Steps steps, Executor workers, Reservation held) {
        this.held = held;
        this.workers = workers;
        this.leader = leader;
        this.steps = steps;
    }

    /** Forwards a report. For series that it leaves out, the result repeats the leader's last response. */
    CompletableFuture<IngestResult> forward(List<SignalBatch> batches, long nowMillis) {
        List<CompletableFuture<Predicate<String>>> lookups = batches.stream()
                .map(each -> lookUp(each.source().scope(), nowMillis))
                .toList();
        return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new))
                .thenComposeAsync(
                        done -> {
                            List<SignalBatch> needed = new ArrayList<>();
                            List<SignalBatch> others = new ArrayList<>();
                            for (int i = 0; i < batches.size(); i++)
                                split(batches.get(i), lookups.get(i).join(), needed, others);
                            return leader.take(needed).thenCombine(forwardIfDue(others, nowMillis), IngestResult::plus);
                        },
                        workers);
    }

    private synchronized CompletableFuture<Predicate<String>> lookUp(SignalScope scope, long nowMillis) {
        long period = nowMillis * LOOKUPS_PER_STEP / steps.millis();
        if (period != lookupPeriod || storedNames.size() > LeaderSignalStore.APPLICATIONS_MAX) storedNames.clear();
        lookupPeriod = period;
        return storedNames.computeIfAbsent(
                scope,
                absent -> leader.listStoredMetrics(scope)
                        .handle((names, failure) -> name -> failure != null || names.contains(name)));
    }

    private static void split(
            SignalBatch batch, Predicate<String> stored, List<SignalBatch> needed, List<SignalBatch> others) {
        List<Measurement> first = new ArrayList<>();
        List<Measurement> rest = new ArrayList<>();
        for (Measurement each : batch.measurements()) (stored.test(each.name()) ? first : rest).add(each);
        // One sample shows that the sender has reported in this step, which guards with absentIsZero depend on.
        if (first.isEmpty() && !rest.isEmpty()) first.add(rest.remove(0));
        needed.add(new SignalBatch(batch.source(), first, batch.lines()));
        if (!rest.isEmpty()) others.add(new SignalBatch(batch.source(), rest, List.of()));
    }

    private CompletableFuture<IngestResult> forwardIfDue(List<SignalBatch> batches, long nowMillis) {
        if (batches.isEmpty()) return completedFuture(IngestResult.NOTHING);
        long fingerprint = fingerprint(batches);
        // The offset spreads the senders' refreshes over the steps.
        long period = (steps.at(nowMillis) + Math.floorMod(fingerprint, REFRESH_STEPS)) / REFRESH_STEPS;
        synchronized (this) {
            Forwarded last = forwarded.get(fingerprint);
            if (last != null && last.period == period) return completedFuture(last.result);
        }
        return leader.take(batches).thenApply(result -> remember(fingerprint, new Forwarded(period, result)));
    }

    private synchronized IngestResult remember(long fingerprint, Forwarded report) {
        forwarded.remove(fingerprint);
        forwarded.put(fingerprint, report);
        long reportsMax = Math.max(1, Math.min(REPORTS_MAX, held.limit() / REPORT_BYTES));
        Iterator<Forwarded> oldest = forwarded.values().iterator();
        while (oldest.next().period < report.period - 1 || forwarded.size() > reportsMax) oldest.remove();
        held.resize((long) REPORT_BYTES * forwarded.size());
        return report.result;
    }

    /** Returns a 64-bit FNV-1a hash of the senders and their series. */
    private static long fingerprint(List<SignalBatch> batches) {
        Encoder identity = new Encoder();
        for (SignalBatch batch : batches) {
            batch.source().write(identity);
            for (Measurement each : batch.measurements()) {
                identity.text(each.name()).varint(each.labels().size());
                each.labels().forEach((name, value) -> identity.text(name).text(value));
            }
        }
        long hash = 0xcbf29ce484222325L;
        for (byte each : identity.toArray()) hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
        return hash;
    }
}

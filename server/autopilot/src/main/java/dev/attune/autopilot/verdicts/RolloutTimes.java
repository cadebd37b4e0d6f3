package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Disturbances.Span;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks when progressive rollouts, guarded or not, ran on each application. It covers the time in which this node was
 * the leader, which is also the time for which it has metrics. Thread-safe.
 */
public final class RolloutTimes {
    /** Equals the default retention of metrics at full resolution. */
    private static final long KEPT_MILLIS = 4L * 3_600_000;

    /** Requests that began under a harmful release still time out, and are reported, after its rollback. */
    private static final int AFTERMATH_STEPS = 4;

    private final Map<SignalScope, TreeMap<Long, Span>> spans = new HashMap<>();

    /** How long it may take until a rollout is noticed, and until its effect has ended. */
    private final long marginMillis;

    private final long aftermathMillis;
    private final Map<SignalScope, Long> calmFromMillis = new HashMap<>();

    public RolloutTimes(Steps steps) {
        aftermathMillis = steps.times(AFTERMATH_STEPS);
        marginMillis = Math.max(1_000, steps.millis());
    }

    /** Records the rollouts that are running now. */
    synchronized void note(List<Rollout> running, long nowMillis) {
        for (Rollout each : running) {
            RolloutRecord record = each.record();
            if (!(record.plan().strategy() instanceof Strategy.Progressive)) continue;
            each.targets().keySet().stream()
                    .map(InstanceRef::application)
                    .distinct()
                    .map(application -> new SignalScope(record.environment(), application))
                    .forEach(scope -> note(scope, record, nowMillis));
        }
        spans.values().forEach(all -> all.values().removeIf(each -> each.toMillis() < nowMillis - KEPT_MILLIS));
        spans.values().removeIf(Map::isEmpty);
        calmFromMillis.keySet().retainAll(spans.keySet());
    }

    /** Extends the time of a rollout that was just rolled back by its aftermath. */
    synchronized void noteRollback(String environment, long rollout, long nowMillis) {
        spans.forEach((scope, known) -> {
            Span span = known.get(rollout);
            if (span == null || !scope.environment().equals(environment)) return;
            known.put(rollout, new Span(span.fromMillis(), Math.max(span.toMillis(), nowMillis + aftermathMillis)));
            calmFromMillis.put(scope, nowMillis + aftermathMillis);
        });
    }

    /** Returns the time from which an application's metrics no longer show a release that was rolled back; 0 if there was none. */
    synchronized long calmFromMillis(SignalScope scope) {
        return calmFromMillis.getOrDefault(scope, 0L);
    }

    private void note(SignalScope scope, RolloutRecord record, long nowMillis) {
        // A rollout that waited for others started later than it was created.
        long seen = Math.max(nowMillis - marginMillis, Math.min(record.times().createdMillis(), nowMillis));
        Span first = new Span(seen, nowMillis + marginMillis);
        spans.computeIfAbsent(scope, none -> new TreeMap<>())
                .merge(record.number(), first, (known, now) -> new Span(known.fromMillis(), now.toMillis()));
    }

    /** Returns when rollouts other than {@code rollout} ran on an application. Pass 0 to include all. */
    synchronized Disturbances findDisturbances(SignalScope scope, long rollout) {
        TreeMap<Long, Span> known = spans.get(scope);
        if (known == null) return Disturbances.NONE;
        List<Span> others = new ArrayList<>();
        known.forEach((number, span) -> {
            if (number != rollout) others.add(span);
        });
        return new Disturbances(others);
    }
}

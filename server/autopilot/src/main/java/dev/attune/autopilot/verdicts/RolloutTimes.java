package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.tuning.signal.Disturbances;
import dev.attune.tuning.signal.Disturbances.Span;
import dev.attune.tuning.signal.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * When progressive rollouts ran over each application, guarded or not, as this node saw while it led: the very time of
 * which it keeps signals. Safe to share between threads.
 */
public final class RolloutTimes {
    /** As long as signals are kept in steps. */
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

    /** Notes which rollouts run now. */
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
        // One that waited for others began later than it was made.
        long seen = Math.max(nowMillis - marginMillis, Math.min(record.times().createdMillis(), nowMillis));
        Span first = new Span(seen, nowMillis + marginMillis);
        spans.computeIfAbsent(scope, none -> new TreeMap<>())
                .merge(record.number(), first, (known, now) -> new Span(known.fromMillis(), now.toMillis()));
    }

    /** When rollouts other than {@code rollout} ran over an application; 0 for all of them. */
    synchronized Disturbances over(SignalScope scope, long rollout) {
        TreeMap<Long, Span> known = spans.get(scope);
        if (known == null) return Disturbances.NONE;
        List<Span> others = new ArrayList<>();
        known.forEach((number, span) -> {
            if (number != rollout) others.add(span);
        });
        return new Disturbances(others);
    }
}

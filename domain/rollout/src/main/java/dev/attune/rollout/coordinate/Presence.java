package dev.attune.rollout.coordinate;

import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.TargetCause;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks how long instances have been disconnected, how often they reconnected, and how long a rollout has been at its
 * current step. All times start at this leader's first observation (R7), and are discarded when the leader changes. Not
 * thread-safe.
 */
public final class Presence {
    /** The absence reported for a flapping instance: one that reconnected {@link #RETURNS_MAX} times in a step. */
    public static final long FLAPPING = Long.MAX_VALUE;

    /**
     * The number of reconnects in one step at which an instance counts as flapping. An instance reconnects when its
     * node stops, so the limit is high enough that a rolling restart of five nodes is not mistaken for a release that
     * crashes instances.
     */
    public static final int RETURNS_MAX = 6;

    private final TreeMap<InstanceRef, Long> absentSince = new TreeMap<>();
    private final TreeMap<InstanceRef, Integer> returns = new TreeMap<>();
    private final TreeMap<InstanceRef, Long> restartingSince = new TreeMap<>();
    private final Set<InstanceRef> started = new TreeSet<>();
    private long step;
    private long stepSince;
    private long votedSince;
    private long idleSince;
    private boolean voted;

    /**
     * Records which targets are connected.
     *
     * @param clockMillis the time on a monotonic clock
     */
    public void observe(long clockMillis, Iterable<InstanceRef> targets, Set<InstanceRef> connected) {
        for (InstanceRef each : targets) {
            if (connected.contains(each)) {
                if (absentSince.remove(each) != null) returns.merge(each, 1, Integer::sum);
            } else absentSince.putIfAbsent(each, clockMillis);
        }
    }

    /** Returns how long each disconnected target has been absent; {@link #FLAPPING} for a flapping one. */
    public Map<InstanceRef, Long> absentMillis(long clockMillis) {
        TreeMap<InstanceRef, Long> absent = new TreeMap<>();
        absentSince.forEach((instance, since) -> absent.put(instance, clockMillis - since));
        returns.forEach((instance, count) -> {
            if (count >= RETURNS_MAX) absent.put(instance, FLAPPING);
        });
        return absent;
    }

    /** Returns how long the record has been at step {@code present}. A new step starts the timer again. */
    public long elapsedMillis(long clockMillis, long present) {
        if (step != present) {
            step = present;
            stepSince = clockMillis;
            idleSince = clockMillis;
            returns.clear();
            voted = false;
        }
        return clockMillis - stepSince;
    }

    /** Returns the timers of a rollout. Call it after {@link #elapsedMillis}, and before {@link #absentMillis}: the absence of a restart that has ended does not count. */
    public CoordinatorInput.Timers measure(long clockMillis, Rollout rollout) {
        if (!restartingSince.isEmpty()) idleSince = clockMillis;
        return new CoordinatorInput.Timers(
                restartMillis(clockMillis, rollout), votedMillis(clockMillis, rollout), clockMillis - idleSince);
    }

    private long votedMillis(long clockMillis, Rollout rollout) {
        if (!voted) votedSince = clockMillis;
        voted = Coordinator.listAwaited(rollout).isEmpty();
        return clockMillis - votedSince;
    }

    private Map<InstanceRef, Long> restartMillis(long clockMillis, Rollout rollout) {
        TreeMap<InstanceRef, Long> elapsed = new TreeMap<>();
        rollout.targets().forEach((instance, target) -> {
            // A process that has run, and then stopped in an orderly way, ends a crash loop.
            if (target.progress().cause() == TargetCause.LEFT) returns.remove(instance);
            if (target.progress().state() == InstanceState.RESTARTING) {
                // Neither a slow shutdown nor the reconnects of the old process count against the new one.
                if (target.progress().starts() > 0 && started.add(instance)) {
                    restartingSince.remove(instance);
                    returns.remove(instance);
                }
                elapsed.put(instance, clockMillis - restartingSince.computeIfAbsent(instance, first -> clockMillis));
            } else if (restartingSince.remove(instance) != null) {
                absentSince.keySet().removeIf(each -> each.id().equals(instance.id()));
                returns.remove(instance);
                started.remove(instance);
            }
        });
        return elapsed;
    }
}

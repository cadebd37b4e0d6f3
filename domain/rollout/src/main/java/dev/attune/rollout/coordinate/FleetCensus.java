package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Combines the nodes' lists of connected instances. The leader keeps one for each rollout. A node that does not respond says nothing about its
 * instances, so they count as disconnected only after the node's lease has expired. Not thread-safe.
 */
public final class FleetCensus {
    /** A rollout is aborted if a node with a lease does not list its instances for this long. */
    public static final long DEADLINE_MILLIS = 60_000;

    private final Map<String, List<InstanceRef>> lastKnown = new TreeMap<>();
    private @Nullable SortedSet<InstanceRef> atSwitch;
    private long atSwitchRevision;
    private SortedSet<InstanceRef> latest = new TreeSet<>();
    private long latestRevision;
    private Set<InstanceRef> departed = Set.of();
    private final Set<InstanceRef> nonVoters = new TreeSet<>();

    /**
     * One round of queries.
     *
     * @param responses the instances of each node that responded
     * @param pending the nodes that may have further instances
     * @param departed the instances that were told to stop so recently that their replacements may not have connected
     * @param nonVoters those of the instances that do not vote
     */
    public record Poll(
            Map<String, List<InstanceRef>> responses,
            Set<String> pending,
            Set<InstanceRef> departed,
            Set<InstanceRef> nonVoters) {
        public Poll(Map<String, List<InstanceRef>> responses, Set<String> pending, Set<InstanceRef> departed) {
            this(responses, pending, departed, Set.of());
        }

        public Poll(Map<String, List<InstanceRef>> responses, Set<String> pending) {
            this(responses, pending, Set.of());
        }
        /**
         * Returns the poll that a strategy needs. An immediate or checked rollout may be an emergency, so it waits for no unreachable
         * node. A checked one does wait for a node that has just restarted, whose instances are reconnecting.
         */
        public Poll forStrategy(Strategy strategy) {
            if (strategy instanceof Strategy.Immediate) return new Poll(responses, Set.of(), departed, nonVoters);
            if (!(strategy instanceof Strategy.Checked)) return this;
            Set<String> restarted = new TreeSet<>(pending);
            restarted.retainAll(responses.keySet());
            return new Poll(responses, restarted, departed, nonVoters);
        }

        /** Returns the abort of a rollout that has waited too long for the pending nodes. */
        public Optional<Transition> abortIfOverdue(RolloutRecord record, long waitedMillis, long nowMillis) {
            if (pending.isEmpty() || waitedMillis < DEADLINE_MILLIS) return Optional.empty();
            String why = "nodes did not list their instances in time: " + String.join(", ", pending);
            return Optional.of(new Transition.Move(
                    record.movedTo(Phase.ABORTING, why, nowMillis), List.of(), false, StopCause.INCONCLUSIVE));
        }

        /** Returns the targets of a rollout, or nothing while an instance could be left out of the vote. */
        public Optional<SortedSet<InstanceRef>> findTargets() {
            if (!pending.isEmpty()) return Optional.empty();
            TreeSet<InstanceRef> targets = new TreeSet<>();
            responses.values().forEach(targets::addAll);
            return Optional.of(targets);
        }

        /**
         * Returns the instances that are not targets of a rollout, or were dropped and have connected again.
         *
         * @param revision the store revision at which the poll began. A target that was dropped later may have been
         *     listed before it stopped
         */
        public SortedSet<InstanceRef> findNewcomers(Rollout rollout, long revision) {
            TreeSet<InstanceRef> newcomers = new TreeSet<>();
            responses.values().forEach(newcomers::addAll);
            newcomers.removeIf(each -> isEnrolled(rollout, each, revision));
            return newcomers;
        }
    }

    /** Records a poll, and returns the instances that count as connected. */
    public Set<InstanceRef> update(Poll poll) {
        lastKnown.keySet().retainAll(poll.pending);
        poll.responses.forEach(lastKnown::putIfAbsent);
        Set<InstanceRef> connected = new LinkedHashSet<>();
        poll.responses.values().forEach(connected::addAll);
        for (String node : poll.pending) connected.addAll(lastKnown.getOrDefault(node, List.of()));
        return connected;
    }

    /** Returns whether the rollout cannot commit until {@link #recordVoters} has had a poll. */
    public boolean needsPoll(Rollout rollout) {
        return atSwitch == null && Newcomers.areExpected(rollout.record());
    }

    /**
     * Records a poll of the voting instances. The first one that began after the switch has every connected process that started with the previous release.
     *
     * @param revision the store revision at which the poll began
     */
    public void recordVoters(Rollout rollout, Poll poll, long revision) {
        recordDepartures(poll);
        recordNonVoters(poll);
        latest = poll.findNewcomers(rollout, revision);
        latestRevision = revision;
        if (!needsPoll(rollout) || revision < rollout.recordRevision()) return;
        RolloutPlan plan = rollout.record().plan();
        Poll needed = plan.restarts().isRequested() ? poll : poll.forStrategy(plan.strategy());
        if (!needed.pending.isEmpty()) return;
        atSwitch = new TreeSet<>(latest);
        atSwitchRevision = revision;
    }

    /** Records only the departures of a poll of the voting instances. The first restart can be due before {@link #recordVoters} has had one. */
    public void recordDepartures(Poll poll) {
        departed = poll.departed;
    }

    /** Records which instances of a poll do not vote. One that a later poll misses may still be enrolled, so it is retained. */
    public void recordNonVoters(Poll poll) {
        if (!nonVoters.isEmpty()) poll.responses.values().forEach(each -> each.forEach(nonVoters::remove));
        nonVoters.addAll(poll.nonVoters);
    }

    public Set<InstanceRef> listNonVoters() {
        return new TreeSet<>(nonVoters);
    }

    /** Returns the applications that have lost an instance whose replacement may be on its way. */
    public Set<String> listReplacing(Rollout rollout) {
        Set<String> applications = new TreeSet<>();
        for (InstanceRef each : departed) {
            Target target = rollout.targets().get(each);
            if (target == null || target.progress().dropped()) applications.add(each.application());
        }
        rollout.targets().forEach((instance, target) -> {
            if (target.revision() > latestRevision && target.progress().cause() == TargetCause.LEFT)
                applications.add(instance.application());
        });
        return applications;
    }

    /** Returns the newcomers of the latest poll that are not enrolled yet. */
    public SortedSet<InstanceRef> listNewcomers(Rollout rollout) {
        latest.removeIf(each -> isEnrolled(rollout, each, latestRevision));
        return new TreeSet<>(latest);
    }

    /** Returns the newcomers of the first poll after the switch that are not enrolled yet; null before that poll. */
    public @Nullable SortedSet<InstanceRef> findAtSwitch(Rollout rollout) {
        if (atSwitch == null) return null;
        atSwitch.removeIf(each -> isEnrolled(rollout, each, atSwitchRevision));
        return new TreeSet<>(atSwitch);
    }

    private static boolean isEnrolled(Rollout rollout, InstanceRef instance, long revision) {
        Target target = rollout.targets().get(instance);
        return target != null && (!target.progress().dropped() || target.revision() > revision);
    }
}

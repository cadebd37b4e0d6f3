package dev.attune.rollout.coordinate;

import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.rules.RolloutReasons;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Finds out which targets respond, before a staged rollout gives its release to more of them. Afterwards, nobody could tell an instance
 * that was stuck from one that the release has frozen. A target without the release that does not respond is dropped until it does. A canary
 * that does not respond counts against the release.
 *
 * <p>The leader keeps one for each rollout, and stores nothing but those results. Times are on a {@link RunningClock}. Not thread-safe.
 *
 * <p>The probe is the ABORT of a write that does not exist, to which every client responds on its listener thread. Heartbeats would miss
 * a hung listener, and a vote would run the validators on a value that may hang them.
 */
public final class RollCall {
    // Longer than the pause of a process that recovers.
    private static final long BYSTANDER_MILLIS_MAX = 15_000;
    private static final long POLL_MILLIS_MAX = 1_000;

    private final LongSupplier ids;
    private final Set<InstanceRef> responded = new TreeSet<>();
    // The latest call; 0 before the first.
    private long id;
    // The step whose end waits for that call; 0 for none.
    private long heldStep;
    private long beganMillis;
    private boolean polled;
    private long polledMillis;
    // The time in which nodes did not respond, which says nothing about their instances.
    private long excusedMillis;

    /** @param ids returns a positive number that no other call in the cluster has */
    public RollCall(LongSupplier ids) {
        this.ids = ids;
    }

    /** Returns the next transition of a coordinator, except that a move to more instances waits for a call. */
    public Optional<Transition> step(
            Rollout rollout,
            CoordinatorInput input,
            long clockMillis,
            Function<CoordinatorInput, Optional<Transition>> coordinator) {
        Optional<Transition> next = coordinator.apply(input.without(listUnresponsive(rollout)));
        if (next.isPresent() && next.get() instanceof Transition.Mark) return next;
        if (next.isEmpty() || !reachesMore(rollout.record(), ((Transition.Move) next.get()).next())) {
            heldStep = 0;
            return next;
        }
        if (heldStep != rollout.record().step()) {
            heldStep = rollout.record().step();
            begin(clockMillis);
        }
        return decide(rollout, input, next);
    }

    private void begin(long clockMillis) {
        id = ids.getAsLong();
        responded.clear();
        beganMillis = clockMillis;
        polled = false;
        polledMillis = clockMillis;
        excusedMillis = 0;
    }

    private static boolean reachesMore(RolloutRecord record, RolloutRecord next) {
        if (!(record.plan().strategy() instanceof Strategy.Progressive) || next.paused()) return false;
        return switch (next.phase()) {
            case CAN_COMMIT -> true;
            case STAGE ->
                !next.isWithdrawn()
                        && (next.at().stage() > record.at().stage()
                                || next.at().bound() > record.at().bound());
            case DO_COMMIT -> next.cause() != StepCause.CRASH_LOOP && !record.isShortTest();
            default -> false;
        };
    }

    private Optional<Transition> decide(Rollout rollout, CoordinatorInput input, Optional<Transition> move) {
        RolloutPlan plan = rollout.record().plan();
        long canaryMillis = Math.max(plan.strategy().applyMillis(), plan.lostAfterMillis());
        long bystanderMillis = rollout.record().isShortTest()
                ? CanaryTests.SHORT_WAIT_MILLIS
                : Math.min(plan.strategy().applyMillis() / 2, BYSTANDER_MILLIS_MAX);
        Map<InstanceRef, InstanceProgress> overdue = new TreeMap<>();
        // Without any target, the release would pass every stage untested.
        boolean mayDrop = rollout.listRemaining().stream().anyMatch(responded::contains);
        boolean waits = false;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceRef instance = each.getKey();
            InstanceProgress progress = each.getValue().progress();
            boolean canary = rollout.isCanary(instance);
            // Disconnected targets and canaries that have yet to report have their own timeouts.
            if (responded.contains(instance)
                    || progress.state().isRefusal()
                    || input.absentMillis().containsKey(instance)
                    || (canary && progress.state() != InstanceState.APPLIED)) continue;
            long limit = canary ? canaryMillis : bystanderMillis;
            String why =
                    (canary ? "it applied the release, and then did not respond within " : TargetCause.STUCK.encode())
                            + RolloutReasons.formatMillis(limit);
            if (polledMillis - beganMillis - excusedMillis < limit) waits = true;
            else if (canary || mayDrop)
                overdue.put(instance, Coordinator.giveUp(rollout, input, instance, progress, why));
        }
        if (!overdue.isEmpty()) return Coordinator.giveUpOn(rollout, input, overdue);
        return waits ? Optional.empty() : move;
    }

    /** Returns the dropped targets that must not return to the rollout although they are connected. */
    private SortedSet<InstanceRef> listUnresponsive(Rollout rollout) {
        SortedSet<InstanceRef> found = new TreeSet<>();
        rollout.targets().forEach((instance, target) -> {
            if (target.progress().cause() == TargetCause.STUCK && !responded.contains(instance)) found.add(instance);
        });
        return found;
    }

    /** Returns the call about which to poll the nodes now; empty for none. Have only one poll in progress. */
    public OptionalLong findDuePoll(Rollout rollout, long clockMillis) {
        long pauseMillis = POLL_MILLIS_MAX;
        if (heldStep == rollout.record().step())
            pauseMillis = Math.min(pauseMillis, 1 + (polledMillis - beganMillis) / 4);
        else if (rollout.record().phase() != Phase.STAGE
                || listUnresponsive(rollout).isEmpty()) return OptionalLong.empty();
        // The call was that of an earlier leader.
        if (id == 0) begin(clockMillis);
        return !polled || clockMillis - polledMillis >= pauseMillis ? OptionalLong.of(id) : OptionalLong.empty();
    }

    /** Records a poll that lists the instances which have responded to a call. */
    public void record(long call, FleetCensus.Poll poll, long clockMillis) {
        if (call != id) return;
        poll.responses().values().forEach(responded::addAll);
        if (!poll.pending().isEmpty() && excusedMillis < FleetCensus.DEADLINE_MILLIS)
            excusedMillis += clockMillis - polledMillis;
        polled = true;
        polledMillis = clockMillis;
    }
}

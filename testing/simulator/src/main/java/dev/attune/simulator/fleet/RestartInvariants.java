package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.reach.MarkerCoverage;
import dev.attune.simulator.reach.RolloutMarker;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that instances restart only in their turn, and that a rollout commits only after successful restarts (R12). */
final class RestartInvariants {
    private final Board board;
    private final MarkerCoverage reach;
    private final List<Instance> fleet;
    // A directive can arrive after its target was dropped.
    private final Set<String> turns = new HashSet<>();

    RestartInvariants(Board board, MarkerCoverage reach, List<Instance> fleet) {
        this.board = board;
        this.reach = reach;
        this.fleet = fleet;
    }

    /** Checks a committed change of a target. */
    void checkTarget(RolloutRecord record, InstanceRef instance, @Nullable Target former, Target target) {
        InstanceState before =
                former == null ? InstanceState.OFFERED : former.progress().state();
        InstanceState state = target.progress().state();
        if (before == InstanceState.RESTARTING && state == InstanceState.LOST)
            reach.mark(RolloutMarker.RESTART_TIMED_OUT);
        if (before == InstanceState.APPLIED
                && state == InstanceState.FAILED
                && target.progress().reason().contains("unexpectedly"))
            reach.mark(RolloutMarker.UNEXPECTED_RESTART_NOTICED);
        if (state != InstanceState.RESTARTING) return;
        turns.add(record.number() + " " + instance);
        if (record.phase().isUndo()) reach.mark(RolloutMarker.RESTARTED_IN_ROLLBACK);
        // A canary that starts on its own takes no running instance down.
        if ((record.phase() == Phase.STAGE || record.cause() == StepCause.CRASH_LOOP)
                && target.progress().starts() > 0) return;
        require(before == InstanceState.RESTART_PENDING, instance + " restarts although it was " + before);
        long restarting = targets(record.number()).values().stream()
                .filter(each -> each.progress().state() == InstanceState.RESTARTING)
                .count();
        require(
                restarting <= record.plan().restarts().batch(),
                restarting + " instances restart in rollout " + record.number());
    }

    /** Checks that a process which stops for a rollout was given its turn. */
    void checkStop(InstanceRef instance, long rollout) {
        Target target = targets(rollout).get(instance);
        require(
                target != null && turns.contains(rollout + " " + instance),
                instance + " stops without its turn in rollout " + rollout);
    }

    /** Checks that every restarted instance has started with the new releases. */
    void checkCommit(RolloutRecord record) {
        for (Instance each : fleet) {
            Target target = targets(record.number()).get(each.ref());
            if (target == null || !target.progress().restarted()) continue;
            reach.mark(RolloutMarker.COMMITTED_AFTER_RESTARTS);
            require(
                    target.progress().state() == InstanceState.APPLIED,
                    each.ref() + " is " + target.progress() + " at the commit");
            Map<Coordinate, Long> started = each.startedWith();
            if (started == null || each.mayLie()) continue;
            for (FileMove move : record.plan().files())
                require(
                        started.getOrDefault(move.file(), 0L) == move.after(),
                        each.ref() + " started with " + started + " after " + move);
        }
    }

    private Map<InstanceRef, Target> targets(long rollout) {
        Board.Entry entry = board.entry(rollout);
        return entry == null ? Map.of() : entry.targets();
    }

    private static void require(boolean holds, String detail) {
        if (!holds) throw new BrokenInvariant(Invariant.RESTARTS_IN_TURN, detail);
    }
}

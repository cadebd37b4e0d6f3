package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.reach.MarkerCoverage;
import dev.attune.simulator.reach.RolloutMarker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that only processes which started with a release judge it (R12). In an incident, a process with outdated values may be killed or
 * hang in its shutdown. Every release repairs that, except the fatal ones, which get a process killed during its start.
 */
final class RepairInvariants {
    private static final int KILLED_STARTS_MAX = 5;

    private final Board board;
    private final MarkerCoverage reach;
    private final boolean incident;
    private final Set<Release> fatal = new HashSet<>();
    private final Set<Release> run = new HashSet<>();
    private final Map<Turn, Integer> killedStarts = new HashMap<>();

    private record Release(Coordinate file, long number) {
        static Release of(FileMove move) {
            return new Release(move.file(), move.after());
        }
    }

    private record Turn(long rollout, InstanceRef instance) {}

    RepairInvariants(Board board, MarkerCoverage reach, boolean incident) {
        this.board = board;
        this.reach = reach;
        this.incident = incident;
    }

    void markFatal(FileMove move) {
        fatal.add(Release.of(move));
    }

    /** Returns whether a process that starts with this state is killed. A release is fatal only until its rollout has ended. */
    boolean killsStart(InstanceRef instance, Map<Coordinate, Long> state) {
        for (Board.Entry each : board.running()) {
            RolloutRecord record = each.record();
            if (record == null || !isFatal(record)) continue;
            FileMove move = record.plan().files().get(0);
            if (state.getOrDefault(move.file(), 0L) != move.after()) continue;
            Target target = each.targets().get(instance);
            if (target != null
                    && target.progress().state() == InstanceState.RESTARTING
                    && killedStarts.merge(new Turn(record.number(), instance), 1, Integer::sum) > KILLED_STARTS_MAX)
                throw new BrokenInvariant(Invariant.CRASH_LOOP_ENDS, instance + " in rollout " + record.number());

            return true;
        }
        return false;
    }

    /** Returns whether a staged rollout is repairing the incident, and this state does not have its release. */
    boolean lacksRepair(Map<Coordinate, Long> state) {
        for (Board.Entry each : board.running()) {
            RolloutRecord record = each.record();
            if (!incident
                    || record == null
                    || !(record.plan().strategy() instanceof Strategy.Progressive)
                    || record.phase().isUndo()
                    || record.phase() == Phase.QUEUED) continue;
            FileMove move = record.plan().files().get(0);
            if (state.getOrDefault(move.file(), 0L) != move.after()) return true;
        }
        return false;
    }

    /** Checks a committed change of a target. In an incident, a process shuts down only for its restart or after a failed start. */
    void checkTarget(RolloutRecord record, InstanceRef instance, InstanceProgress former, InstanceProgress next) {
        if (!incident || !PhaseDirectives.inCohort(record, instance, former)) return;
        if (next.dropped() && !former.restarted() && next.cause() == TargetCause.LEFT)
            throw new BrokenInvariant(Invariant.REPAIR_STAYS, instance + " is dropped for a start without the release");
        if (next.state() == InstanceState.APPLIED && next.starts() > 0 && !next.restarted())
            throw new BrokenInvariant(Invariant.SOMEBODY_RAN_IT, instance + " passes without the checks of a restart");
    }

    void started(Map<Coordinate, Long> state) {
        state.forEach((file, number) -> run.add(new Release(file, number)));
    }

    /** Checks a committed move of a record. */
    void checkMove(RolloutRecord former, RolloutRecord next) {
        Board.Entry entry = board.entry(next.number());
        if (!incident || entry == null || !next.plan().restarts().isRequested() || former.phase() == next.phase())
            return;
        List<InstanceProgress> targets =
                entry.targets().values().stream().map(Target::progress).toList();
        String what = "rollout " + next.number() + ": " + next.reason() + " " + targets;
        if (next.phase() == Phase.COMMITTED && !targets.isEmpty()) {
            if (!run.contains(Release.of(next.plan().files().get(0))))
                throw new BrokenInvariant(Invariant.SOMEBODY_RAN_IT, what);
            if (targets.stream().anyMatch(InstanceProgress::dropped)) reach.mark(RolloutMarker.REPAIRED_DESPITE_LOSSES);
        }
        if (next.phase() != Phase.ROLLING_BACK) return;
        if (isFatal(next)) reach.mark(RolloutMarker.CRASH_LOOP_ROLLED_BACK);
        else if (targets.stream().anyMatch(each -> each.restarted() && each.state() == InstanceState.APPLIED))
            throw new BrokenInvariant(Invariant.REPAIR_STAYS, what);
    }

    private boolean isFatal(RolloutRecord record) {
        return fatal.contains(Release.of(record.plan().files().get(0)));
    }
}

package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.reach.MarkerCoverage;
import dev.attune.simulator.reach.RolloutMarker;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks what a writer relies on: success is final, an invalid value is refused, and a deployment does not fail a valid one. */
final class OutcomeInvariants {
    private final Board board;
    private final MarkerCoverage reach;
    private final boolean harmless;
    private final Map<Coordinate, Long> acknowledged = new TreeMap<>(Coordinates.ORDER);
    private final Set<String> invalid = new HashSet<>();

    /** @param harmless see {@link FleetOptions#harmless} */
    OutcomeInvariants(Board board, MarkerCoverage reach, boolean harmless) {
        this.board = board;
        this.reach = reach;
        this.harmless = harmless;
    }

    /** Makes every instance reject a release. */
    void markInvalid(Coordinate file, long release) {
        invalid.add(file + "@" + release);
    }

    boolean isInvalid(Coordinate file, long release) {
        return invalid.contains(file + "@" + release);
    }

    /** Checks that a file is at its last acknowledged release, or at the release of the rollout that holds it. */
    void checkPointer(Coordinate file, SimPointer pointer) {
        long last = acknowledged.computeIfAbsent(file, first -> pointer.stable());
        Board.Entry holder = board.entry(pointer.rollout());
        RolloutRecord record = holder == null ? null : holder.record();
        if (record == null || record.phase() != Phase.ROLLING_BACK || pointer.stable() == last) return;
        throw new BrokenInvariant(
                Invariant.SUCCESS_IS_FINAL,
                "rollout " + record.number() + " takes " + file + " to " + pointer.stable() + " (expected: " + last
                        + ")");
    }

    /** Checks a committed move of a record. */
    void checkMove(RolloutRecord former, RolloutRecord next) {
        if (next.phase() == Phase.COMMITTED)
            for (FileMove each : next.plan().files()) acknowledged.put(each.file(), each.after());
        if (harmless && next.phase().isUndo())
            throw new BrokenInvariant(Invariant.STOPS_ARE_HARMLESS, "rollout " + next.number() + ": " + next.reason());
        List<InstanceProgress> targets = listTargets(next);
        boolean switches = next.phase() == Phase.DO_COMMIT && former.phase() != Phase.DO_COMMIT;
        if (switches
                && next.plan().files().stream().anyMatch(each -> isInvalid(each.file(), each.after()))
                && targets.stream().anyMatch(each -> !each.dropped() && !each.abstains()))
            throw new BrokenInvariant(
                    Invariant.INVALID_IS_REFUSED, "rollout " + next.number() + " switches with " + targets);
        markStates(former, next, targets);
    }

    private void markStates(RolloutRecord former, RolloutRecord next, List<InstanceProgress> targets) {
        if (next.phase() == Phase.ABORTING && next.reason().contains("voted in time"))
            reach.mark(RolloutMarker.REFUSED_FOR_SILENCE);
        if (next.phase() == Phase.STAGE && next.reason().contains("waits for an instance"))
            reach.mark(RolloutMarker.STAGE_WAITED_FOR_INSTANCES);
        if (next.phase() == Phase.STAGE && next.reason().contains("other canaries"))
            reach.mark(RolloutMarker.CANARY_REPLACED);
        if (next.phase() != Phase.COMMITTED || former.phase() != Phase.DO_COMMIT) return;
        if (next.kind() == RolloutKind.PUBLISHED_WRITE) reach.mark(RolloutMarker.COMMITTED_PUBLISHED);
        for (InstanceProgress each : targets) {
            long place = each.placement().place();
            if (each.dropped()) reach.mark(RolloutMarker.COMMITTED_WITHOUT_DROPPED);
            if (each.abstains()) reach.mark(RolloutMarker.COMMITTED_WITH_ABSTENTION);
            if (place == TargetPlacement.LAST) reach.mark(RolloutMarker.ABSTAINING_CANARY_DEFERRED);
            else if (place != TargetPlacement.BY_HASH && each.state() == InstanceState.APPLIED)
                reach.mark(RolloutMarker.NEWCOMER_ENROLLED);
        }
    }

    private List<InstanceProgress> listTargets(RolloutRecord record) {
        Board.Entry entry = board.entry(record.number());
        return entry == null
                ? List.of()
                : entry.targets().values().stream().map(Target::progress).toList();
    }
}

package dev.attune.rollout.coordinate;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the transitions that move a rollout's record together with the pointers of its files. */
final class Moves {
    private Moves() {}

    /** Returns the move to a phase in which the files stay as they are. It succeeds only if no target has changed. */
    static Transition advance(Rollout rollout, Phase phase, long now) {
        // A write passes its warning on to its rollout.
        String why = rollout.record().kind() == RolloutKind.PUBLISHED_WRITE
                ? rollout.record().reason()
                : "";
        return new Transition.Move(withTargetCount(rollout).movedTo(phase, why, now), List.of(), true);
    }

    /** Returns the move that makes the release current for every instance. */
    static Transition.Move switchFiles(Rollout rollout, String why, long now) {
        RolloutRecord record = withTargetCount(rollout);
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : listLocked(record))
            pointers.add(PointerMove.ofAll(
                    new FilePointerState(each.file(), each.before(), record.number()), each.after(), record.number()));
        return new Transition.Move(record.movedTo(Phase.DO_COMMIT, why, now), pointers, true);
    }

    /** Returns the move into stage {@code index}. After the last stage, every instance gets the release. */
    static Transition enterStage(Rollout rollout, int index, String why, long now) {
        Strategy.Progressive plan =
                (Strategy.Progressive) rollout.record().plan().strategy();
        if (index >= plan.stages().size()) return switchFiles(rollout, why, now);
        return assignCohort(rollout, index, StageCohort.of(rollout, plan, index), why, now);
    }

    /** Returns the move that gives the release to a cohort, and starts its stage. */
    static Transition.Move assignCohort(Rollout rollout, int index, StageCohort cohort, String why, long now) {
        RolloutRecord record = withTargetCount(rollout);
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : record.plan().files())
            pointers.add(new PointerMove(
                    new FilePointerState(each.file(), each.before(), record.number()),
                    each.before(),
                    record.number(),
                    each.after(),
                    cohort.members()));
        return new Transition.Move(record.movedToStage(index, cohort.bound(), why, now), pointers, true);
    }

    /** Returns the move that aborts a rollout, or rolls it back if an instance may have used the release. */
    static Transition back(Rollout rollout, StopCause cause, String why, long now) {
        RolloutRecord record = withTargetCount(rollout);
        if (record.phase() == Phase.QUEUED || record.kind() == RolloutKind.RESTART)
            return new Transition.Move(record.movedTo(Phase.ABORTED, why, now), List.of(), false, cause);
        boolean switched = record.phase() == Phase.DO_COMMIT || record.kind() == RolloutKind.PUBLISHED_WRITE;
        if (switched && cause == StopCause.CANCEL)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "It is too late to cancel: the write has gone to all instances.");
        if (!switched && record.phase() != Phase.STAGE)
            return new Transition.Move(record.movedTo(Phase.ABORTING, why, now), List.of(), false, cause);
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : record.plan().files())
            pointers.add(PointerMove.ofAll(
                    new FilePointerState(each.file(), switched ? each.after() : each.before(), record.number()),
                    each.before(),
                    record.number()));
        return new Transition.Move(record.movedTo(Phase.ROLLING_BACK, why, now), pointers, false, cause);
    }

    /** Returns the move that ends a rollout and unlocks its files. */
    static Transition end(Rollout rollout, Phase outcome, String why, long now) {
        // An abort may have been decided before all targets were stored.
        RolloutRecord record = withTargetCount(rollout);
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : listLocked(record)) {
            long stable = outcome == Phase.COMMITTED ? each.after() : each.before();
            pointers.add(PointerMove.ofAll(new FilePointerState(each.file(), stable, record.number()), stable, 0));
        }
        return new Transition.Move(record.movedTo(outcome, why, now), pointers, true);
    }

    /** Returns the transition that changes targets; empty if there is no change. */
    static Optional<Transition> mark(List<InstanceChange> changes) {
        if (changes.isEmpty()) return Optional.empty();
        return Optional.of(new Transition.Mark(changes.subList(0, Math.min(changes.size(), Transition.MARKED_MAX))));
    }

    private static List<FileMove> listLocked(RolloutRecord record) {
        return record.kind().changesFiles() ? record.plan().files() : List.of();
    }

    private static RolloutRecord withTargetCount(Rollout rollout) {
        return rollout.record().withTargets(rollout.targets().size());
    }
}

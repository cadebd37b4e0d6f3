package dev.attune.rollout.coordinate;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Position;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.VerdictRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves a rollout on. The host calls {@link #step} on the leader whenever a key of the rollout changes and at a slow
 * tick, carries the transition out, and calls again when it sees its effect. Two leaders that both
 * think they lead cannot do harm: every transaction compares the record (R1).
 *
 * <p>One call looks at every target once. It costs what the fleet is large, so a host with many answers at once should
 * call it once for all of them.
 */
public final class Coordinator {
    private static final String NO_CONNECTION = " and disconnected for too long";
    private static final String RESTLESS =
            ", reconnected " + Presence.RETURNS_MAX + " times: it does not stay connected";

    private Coordinator() {}

    /** What is to be done now; nothing while the rollout waits for answers or time, or has ended. */
    public static Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
        Phase phase = rollout.record().phase();
        if (phase == Phase.QUEUED) return leaveQueue(rollout.record(), around);
        if (phase == Phase.PENDING) return writeTargets(rollout, around);
        if (phase.isEnd()) return Optional.empty();
        RestartSequence restarts = new RestartSequence(rollout, around);
        List<InstanceRef> gone = absent(rollout, around);
        gone.removeIf(restarts::excuses);
        return countLost(rollout, around, gone, NO_CONNECTION)
                .or(restarts::expire)
                .or(() -> await(rollout, around, Tally.of(rollout), restarts));
    }

    /**
     * The transition that {@code command} asks for.
     *
     * @param nowMillis since 1970, only to be shown
     * @throws AttuneException {@code FAILED_PRECONDITION} when the rollout does not stand so that it could be done
     */
    public static Transition command(Rollout rollout, RolloutControl command, long nowMillis) {
        RolloutRecord record = rollout.record();
        Phase phase = record.phase();
        return switch (command.kind()) {
            case PAUSE -> {
                require(!record.paused() && (phase == Phase.QUEUED || phase == Phase.STAGE), record, "paused");
                yield new Transition.Move(record.withPaused(true, command.because("paused")), List.of(), false);
            }
            case RESUME -> {
                require(record.paused(), record, "resumed");
                yield new Transition.Move(record.withPaused(false, command.because("resumed")), List.of(), false);
            }
            case PROMOTE -> {
                require(phase == Phase.STAGE, record, "promoted");
                yield enterStage(rollout, record.at().stage() + 1, command.because("promoted"), nowMillis);
            }
            case ABORT -> {
                require(!phase.isEnd() && !phase.isUndo(), record, "aborted");
                yield back(rollout, command.because("aborted"), nowMillis);
            }
        };
    }

    private static void require(boolean possible, RolloutRecord record, String what) {
        if (!possible)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "rollout " + record.number() + " is " + record.phase() + (record.paused() ? " and paused" : "")
                            + " and cannot be " + what);
    }

    private static Optional<Transition> leaveQueue(RolloutRecord record, CoordinatorInput around) {
        if (record.paused() || around.waits()) return Optional.empty();
        List<FileMove> files = new ArrayList<>();
        Map<Coordinate, FilePointerState> states =
                around.files().stream().collect(Collectors.toMap(FilePointerState::file, each -> each));
        for (FileMove each : record.plan().files()) {
            Optional<FilePointerState> stand = Optional.ofNullable(states.get(each.file()));
            if (stand.isEmpty() || stand.get().rollout() != 0) return Optional.empty();
            if (stand.get().stable() == each.after()) {
                String why =
                        each.file() + (each.after() == 0 ? " is gone" : " has release " + each.after()) + " already";
                return Optional.of(move(record.movedTo(Phase.ABORTED, why, around.nowMillis()), List.of()));
            }
            files.add(new FileMove(each.file(), stand.get().stable(), each.after()));
        }
        RolloutRecord next = record.movedTo(Phase.PENDING, "", around.nowMillis())
                .withPlan(record.plan().withFiles(files));
        List<PointerMove> taken = new ArrayList<>();
        for (FileMove each : files)
            taken.add(PointerMove.ofAll(
                    new FilePointerState(each.file(), each.before(), 0), each.before(), record.number()));
        return Optional.of(move(next, taken));
    }

    private static Optional<Transition> writeTargets(Rollout rollout, CoordinatorInput around) {
        RolloutRecord record = rollout.record();
        long now = around.nowMillis();
        List<InstanceChange> missing = new ArrayList<>();
        for (InstanceRef each : around.concerned()) {
            if (rollout.targets().containsKey(each)) continue;
            missing.add(
                    new InstanceChange(each, new InstanceProgress(InstanceState.OFFERED, "", record.step(), now), 0));
            if (missing.size() == Transition.MARKED_MAX) break;
        }
        if (!missing.isEmpty()) return Optional.of(new Transition.Mark(missing));
        return Optional.of(record.plan().strategy().match(new Strategy.Cases<Transition>() {
            @Override
            public Transition atomic(Strategy.Atomic atomic) {
                return new Transition.Move(counted(rollout).movedTo(Phase.CAN_COMMIT, "", now), List.of(), true);
            }

            @Override
            public Transition progressive(Strategy.Progressive progressive) {
                // A release that one instance rejects is not worth the restart of another.
                if (record.plan().restarts().isRequested())
                    return new Transition.Move(counted(rollout).movedTo(Phase.CAN_COMMIT, "", now), List.of(), true);
                return enterStage(rollout, 0, "", now);
            }

            @Override
            public Transition immediate(Strategy.Immediate immediate) {
                return new Transition.Move(counted(rollout).movedTo(Phase.DO_COMMIT, "", now), switched(record), true);
            }

            @Override
            public Transition checked(Strategy.Checked checked) {
                Phase next = checked.published() ? Phase.DO_COMMIT : Phase.CAN_COMMIT;
                return new Transition.Move(counted(rollout).movedTo(next, "", now), List.of(), true);
            }
        }));
    }

    /** Targets that count as lost: gone for too long while something depends on them. */
    private static List<InstanceRef> absent(Rollout rollout, CoordinatorInput around) {
        List<InstanceRef> gone = new ArrayList<>();
        for (Map.Entry<InstanceRef, Long> entry : around.absentMillis().entrySet()) {
            Target target = rollout.targets().get(entry.getKey());
            if (target == null || entry.getValue() < rollout.record().plan().lostAfterMillis()) continue;
            if (dependsOn(rollout.record(), entry.getKey(), target.progress())) gone.add(entry.getKey());
        }
        return gone;
    }

    /**
     * Whether the phase goes wrong without this instance. One that has voted is as needed as one that has not, until the
     * switch; and a cohort is judged for as long as its stage lasts.
     */
    private static boolean dependsOn(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        boolean refused = progress.state().isRefusal() || progress.state() == InstanceState.REVERTED;
        return switch (record.phase()) {
            case CAN_COMMIT, PRE_COMMIT -> !refused;
            case STAGE -> !refused && PhaseDirectives.inCohort(record, instance);
            default ->
                PhaseDirectives.of(record, instance, progress).isPresent()
                        || progress.state() == InstanceState.RESTART_PENDING
                        || PhaseDirectives.mustStayUp(record, instance, progress);
        };
    }

    private static Optional<Transition> countLost(
            Rollout rollout, CoordinatorInput around, List<InstanceRef> who, String why) {
        if (who.isEmpty()) return Optional.empty();
        List<InstanceChange> changes = new ArrayList<>();
        for (InstanceRef each : who.subList(0, Math.min(who.size(), Transition.MARKED_MAX))) {
            Target target = rollout.targets().get(each);
            if (target == null) continue;
            String former = target.progress().reason();
            boolean restless =
                    why.equals(NO_CONNECTION) && around.absentMillis().getOrDefault(each, 0L) == Presence.RESTLESS;
            String reason = target.progress().state()
                    + (restless ? RESTLESS : why)
                    + (former.isEmpty() ? "" : "; before: " + former);
            InstanceProgress lost = target.progress()
                    .advance(InstanceState.LOST, reason, rollout.record().step(), around.nowMillis());
            changes.add(new InstanceChange(each, lost, target.revision()));
        }
        return Optional.of(new Transition.Mark(changes));
    }

    private static Optional<Transition> await(
            Rollout rollout, CoordinatorInput around, Tally tally, RestartSequence restarts) {
        RolloutRecord record = rollout.record();
        long now = around.nowMillis();
        boolean undo = record.phase().isUndo();
        Strategy strategy = record.plan().strategy();
        Optional<String> condemned =
                undo ? Optional.empty() : restarts.findFailure().or(() -> condemned(record, around.verdict(), tally));
        if (condemned.isPresent()) return Optional.of(back(rollout, condemned.get(), now));
        if (tally.open().isEmpty()) {
            if (restarts.isUnfinished() || restarts.isRestartedInstanceAway()) return restarts.startNext();
            return restarts.restartStage().or(() -> forward(rollout, around));
        }
        long deadline = deadlineMillis(record);
        if (tally.open().stream().anyMatch(restarts::excuses))
            deadline = Math.max(deadline, record.plan().restarts().timeoutMillis());
        if (around.elapsedMillis() < deadline) return Optional.empty();
        Optional<String> silent =
                undo ? Optional.empty() : tally.broken(strategy, tally.open().size());
        if (silent.isPresent()) return Optional.of(back(rollout, silent.get(), now));
        return countLost(rollout, around, tally.open(), " and did not answer for " + deadline + " ms");
    }

    /** Why the rollout has to go back whatever else it waits for. */
    private static Optional<String> condemned(RolloutRecord record, @Nullable VerdictRecord verdict, Tally tally) {
        if (record.phase() == Phase.STAGE
                && verdict != null
                && verdict.at(record.step()) == VerdictRecord.Judgement.FAILED)
            return Optional.of("judged: " + verdict.reason());
        return tally.broken(record.plan().strategy(), 0);
    }

    private static long deadlineMillis(RolloutRecord record) {
        Strategy strategy = record.plan().strategy();
        if (strategy instanceof Strategy.Checked checked
                && (record.phase() == Phase.CAN_COMMIT || record.phase() == Phase.ABORTING))
            return checked.voteMillis();
        if (record.phase().isUndo()) return strategy.undoMillis();
        if (strategy instanceof Strategy.Atomic atomic) {
            if (record.phase() == Phase.CAN_COMMIT) return atomic.deadlines().prepareMillis();
            if (record.phase() == Phase.PRE_COMMIT) return atomic.deadlines().stageMillis();
        }
        return strategy.applyMillis();
    }

    /** Everyone has answered, and enough go along. */
    private static Optional<Transition> forward(Rollout rollout, CoordinatorInput around) {
        // Counted again, for who aborted it may not have seen all targets that were being written down.
        RolloutRecord record = counted(rollout);
        long now = around.nowMillis();
        return switch (record.phase()) {
            case CAN_COMMIT -> Optional.of(endVote(rollout, now));
            case PRE_COMMIT ->
                Optional.of(new Transition.Move(record.movedTo(Phase.DO_COMMIT, "", now), switched(record), true));
            case STAGE -> endStage(rollout, around);
            case DO_COMMIT ->
                Optional.of(new Transition.Move(
                        record.movedTo(Phase.COMMITTED, record.reason(), now), released(record, true), true));
            case ABORTING ->
                Optional.of(new Transition.Move(
                        record.movedTo(Phase.ABORTED, record.reason(), now), released(record, false), true));
            case ROLLING_BACK ->
                Optional.of(new Transition.Move(
                        record.movedTo(Phase.ROLLED_BACK, record.reason(), now), released(record, false), true));
            default -> Optional.empty();
        };
    }

    private static Transition endVote(Rollout rollout, long now) {
        RolloutRecord record = counted(rollout);
        Strategy strategy = record.plan().strategy();
        if (strategy instanceof Strategy.Progressive) return enterStage(rollout, 0, "", now);
        return strategy instanceof Strategy.Checked
                ? new Transition.Move(record.movedTo(Phase.DO_COMMIT, "", now), switched(record), true)
                : new Transition.Move(record.movedTo(Phase.PRE_COMMIT, "", now), List.of(), true);
    }

    private static Optional<Transition> endStage(Rollout rollout, CoordinatorInput around) {
        RolloutRecord record = rollout.record();
        long now = around.nowMillis();
        if (record.paused() || !(record.plan().strategy() instanceof Strategy.Progressive progressive))
            return Optional.empty();
        if (hasVacancy(rollout, progressive))
            return Optional.of(enterStage(rollout, record.at().stage(), "a canary shut down and was replaced", now));
        Stage stage = progressive.stages().get(record.at().stage());
        long elapsed = around.elapsedMillis();
        Optional<String> untested = stage.judged() ? findUntested(rollout) : Optional.empty();
        if (untested.isPresent()) return Optional.of(leaveUndecided(rollout, progressive, untested.get(), now));
        if (elapsed < stage.minimumMillis() || isCanaryAway(rollout, around)) return Optional.empty();
        VerdictRecord verdict = around.verdict();
        boolean passed = verdict != null && verdict.at(record.step()) == VerdictRecord.Judgement.PASSED;
        if (!stage.judged() || passed)
            return Optional.of(enterStage(rollout, record.at().stage() + 1, "", now));
        if (elapsed < stage.minimumMillis() + progressive.verdictMillis()) return Optional.empty();
        String why = "no verdict on stage " + (record.at().stage() + 1) + " in time";
        return Optional.of(leaveUndecided(rollout, progressive, why, now));
    }

    /** Returns whether another instance can take the place of a canary that departed. The stage then starts again. */
    private static boolean hasVacancy(Rollout rollout, Strategy.Progressive plan) {
        Position at = rollout.record().at();
        return rollout.targets().values().stream()
                        .anyMatch(each -> each.progress().departed())
                && StageCohort.of(rollout, plan, at.stage()).bound() > at.bound();
    }

    /** Pauses a stage that cannot be evaluated, so that an operator decides, unless the plan asks for a rollback (R10). */
    private static Transition leaveUndecided(Rollout rollout, Strategy.Progressive plan, String why, long now) {
        if (plan.undecided() == Strategy.Progressive.Undecided.UNDO) return back(rollout, why, now);
        return move(rollout.record().withPaused(true, why), List.of());
    }

    /** Returns why metrics say nothing about the release: a canary still runs with an old value. */
    private static Optional<String> findUntested(Rollout rollout) {
        return rollout.targets().entrySet().stream()
                .filter(each -> !each.getValue().progress().notInEffect().isEmpty())
                .findFirst()
                .map(each -> "the guards of stage " + (rollout.record().at().stage() + 1)
                        + " cannot test this release: on " + each.getKey() + ", "
                        + each.getValue().progress().notInEffect());
    }

    /** The release may have stopped a disconnected canary. The stage waits until the canary returns or counts as lost. */
    private static boolean isCanaryAway(Rollout rollout, CoordinatorInput around) {
        for (InstanceRef each : around.absentMillis().keySet()) {
            Target target = rollout.targets().get(each);
            if (target != null && dependsOn(rollout.record(), each, target.progress())) return true;
        }
        return false;
    }

    /** The move into stage {@code index}; after the last one the release becomes everyone's. */
    private static Transition enterStage(Rollout rollout, int index, String why, long now) {
        RolloutRecord record = rollout.record();
        Strategy.Progressive progressive = (Strategy.Progressive) record.plan().strategy();
        if (index >= progressive.stages().size())
            return new Transition.Move(record.movedTo(Phase.DO_COMMIT, why, now), switched(record), true);
        StageCohort cohort = StageCohort.of(rollout, progressive, index);
        RolloutRecord next = counted(rollout).movedToStage(index, cohort.bound(), why, now);
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : record.plan().files())
            pointers.add(new PointerMove(
                    new FilePointerState(each.file(), each.before(), record.number()),
                    each.before(),
                    record.number(),
                    each.after(),
                    cohort.members()));
        return new Transition.Move(next, pointers, true);
    }

    /** Returns the transition that aborts a rollout, or rolls it back if an instance may have used the release. */
    public static Transition back(Rollout rollout, String why, long now) {
        RolloutRecord record = counted(rollout);
        boolean everyones = record.phase() == Phase.DO_COMMIT || record.plan().isPublished();
        boolean used = everyones || record.phase() == Phase.STAGE;
        if (record.phase() == Phase.QUEUED || record.plan().onlyRestarts())
            return move(record.movedTo(Phase.ABORTED, why, now), List.of());
        if (!used) return move(record.movedTo(Phase.ABORTING, why, now), List.of());
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : record.plan().files())
            pointers.add(PointerMove.ofAll(
                    new FilePointerState(each.file(), everyones ? each.after() : each.before(), record.number()),
                    each.before(),
                    record.number()));
        return move(record.movedTo(Phase.ROLLING_BACK, why, now), pointers);
    }

    private static List<PointerMove> switched(RolloutRecord record) {
        if (record.plan().onlyRestarts()) return List.of();
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : record.plan().files())
            pointers.add(PointerMove.ofAll(
                    new FilePointerState(each.file(), each.before(), record.number()), each.after(), record.number()));
        return pointers;
    }

    /** The files are free again, and stay where they are. */
    private static List<PointerMove> released(RolloutRecord record, boolean committed) {
        if (record.plan().onlyRestarts()) return List.of();
        List<PointerMove> pointers = new ArrayList<>();
        for (FileMove each : record.plan().files()) {
            long stable = committed ? each.after() : each.before();
            pointers.add(PointerMove.ofAll(new FilePointerState(each.file(), stable, record.number()), stable, 0));
        }
        return pointers;
    }

    private static RolloutRecord counted(Rollout rollout) {
        return rollout.record().withTargets(rollout.targets().size());
    }

    private static Transition move(RolloutRecord next, List<PointerMove> pointers) {
        return new Transition.Move(next, pointers, false);
    }
}

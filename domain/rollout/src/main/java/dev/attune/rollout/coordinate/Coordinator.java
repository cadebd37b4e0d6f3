package dev.attune.rollout.coordinate;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.rules.RolloutReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The state machine that advances a rollout. On the leader, the host calls {@link #step} whenever a key of the rollout
 * changes, and periodically. It executes the transition, and calls again once it has observed the result. Two nodes
 * that both consider themselves the leader are harmless, because every transaction compares the record's revision (R1).
 *
 * <p>The cost of a call is proportional to the number of targets, so the host should call it once for a whole batch of
 * responses.
 */
public final class Coordinator {
    static final String UNCHECKED = "no instance checked the release";
    // An instance that connected during the rollout may still be starting, and responds only afterwards.
    private static final int NEWCOMER_DEADLINE_FACTOR = 4;

    private Coordinator() {}

    /** Returns the next transition; empty if the rollout is waiting for responses or a timer, or has ended. */
    public static Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
        NonVoters nonVoters = new NonVoters(rollout, around);
        return nonVoters.respond().or(() -> decide(rollout, around).map(nonVoters::label));
    }

    private static Optional<Transition> decide(Rollout rollout, CoordinatorInput around) {
        Phase phase = rollout.record().phase();
        if (phase == Phase.QUEUED) return leaveQueue(rollout, around);
        if (phase == Phase.PENDING) return addTargets(rollout, around).or(() -> start(rollout, around));
        if (phase.isEnd()) return Optional.empty();
        RestartSequence restarts = new RestartSequence(rollout, around);
        Newcomers newcomers = new Newcomers(rollout, around);
        Optional<CanaryTests> tests = CanaryTests.of(rollout, around);
        if (tests.isPresent() && rollout.record().isWithdrawn())
            return failIfNeeded(rollout, around, Map.of()).or(tests.get()::resume);
        return giveUpOnAbsent(rollout, around, restarts)
                .or(restarts::dropReplaced)
                .or(restarts::expire)
                .or(restarts::enrolForRollback)
                .or(newcomers::excuse)
                .or(() -> tests.flatMap(CanaryTests::endTest))
                .or(() -> failIfNeeded(rollout, around, Map.of()))
                .or(() -> Confirmation.require(rollout, around))
                .or(() -> newcomers.enrol(restarts.isUnfinished()))
                .or(() -> isStageHeld(rollout, around)
                        ? Optional.empty()
                        : replaceCanaries(rollout, around).or(() -> await(rollout, around, restarts)));
    }

    /**
     * Returns the transition for an operator's command.
     *
     * @param nowMillis epoch milliseconds, for display only
     * @throws AttuneException {@code FAILED_PRECONDITION} if the rollout's state does not allow the command
     */
    public static Transition command(Rollout rollout, RolloutControl command, long nowMillis) {
        RolloutRecord record = rollout.record();
        Phase phase = record.phase();
        return switch (command.kind()) {
            case PAUSE -> {
                if (record.kind() == RolloutKind.PROTECTED_WRITE)
                    throw new AttuneException(
                            ErrorCode.FAILED_PRECONDITION,
                            "rollout " + record.number()
                                    + " delivers a write that others may be waiting for, and cannot be paused (expected: advance or abort)");
                require(!record.paused() && (phase == Phase.QUEUED || phase == Phase.STAGE), record, "paused");
                yield new Transition.Move(
                        record.withPaused(true, StepCause.PAUSED_BY_COMMAND.encode() + command.describeAuthor()),
                        List.of(),
                        false);
            }
            case RESUME -> {
                require(record.paused(), record, "resumed");
                yield new Transition.Move(record.withPaused(false, command.formatReason("resumed")), List.of(), false);
            }
            case PROMOTE -> {
                require(phase == Phase.STAGE, record, "advanced");
                yield Moves.enterStage(rollout, record.at().stage() + 1, command.formatReason("advanced"), nowMillis);
            }
            case ABORT -> {
                require(!phase.isEnd() && !phase.isUndo(), record, "stopped");
                yield Moves.back(rollout, command.cause(), command.formatReason("stopped"), nowMillis);
            }
        };
    }

    private static void require(boolean possible, RolloutRecord record, String what) {
        if (!possible)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "rollout " + record.number() + " is " + record.phase().label()
                            + (record.paused() ? " and paused" : "") + " and cannot be " + what);
    }

    private static Optional<Transition> leaveQueue(Rollout rollout, CoordinatorInput around) {
        RolloutRecord record = rollout.record();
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
                return Optional.of(back(rollout, why, around.nowMillis()));
            }
            files.add(new FileMove(each.file(), stand.get().stable(), each.after()));
        }
        RolloutRecord next = record.movedTo(Phase.PENDING, "", around.nowMillis())
                .withPlan(record.plan().withFiles(files));
        List<PointerMove> taken = new ArrayList<>();
        for (FileMove each : files)
            taken.add(PointerMove.ofAll(
                    new FilePointerState(each.file(), each.before(), 0), each.before(), record.number()));
        return Optional.of(new Transition.Move(next, taken, false));
    }

    static Optional<Transition> addTargets(Rollout rollout, CoordinatorInput around) {
        RolloutRecord record = rollout.record();
        long now = around.nowMillis();
        List<InstanceChange> missing = new ArrayList<>();
        for (InstanceRef each : around.concerned())
            if (!rollout.targets().containsKey(each))
                missing.add(new InstanceChange(
                        each, new InstanceProgress(InstanceState.OFFERED, "", record.step(), now), 0));
        return Moves.mark(missing);
    }

    private static Optional<Transition> start(Rollout rollout, CoordinatorInput around) {
        RolloutRecord record = rollout.record();
        long now = around.nowMillis();
        return Optional.of(record.plan().strategy().match(new Strategy.Cases<Transition>() {
            @Override
            public Transition atomic(Strategy.Atomic atomic) {
                return Moves.advance(rollout, Phase.CAN_COMMIT, now);
            }

            @Override
            public Transition progressive(Strategy.Progressive progressive) {
                if (record.votesBeforeStages()) return Moves.advance(rollout, Phase.CAN_COMMIT, now);
                return new StageSequence(rollout, progressive, around).enterNext();
            }

            @Override
            public Transition immediate(Strategy.Immediate immediate) {
                return Moves.switchFiles(rollout, "", now);
            }

            @Override
            public Transition checked(Strategy.Checked checked) {
                return Moves.advance(rollout, checked.published() ? Phase.DO_COMMIT : Phase.CAN_COMMIT, now);
            }
        }));
    }

    /** Gives up on the targets that have been disconnected for too long while the phase needs them. */
    private static Optional<Transition> giveUpOnAbsent(
            Rollout rollout, CoordinatorInput around, RestartSequence restarts) {
        RolloutRecord record = rollout.record();
        long limit = record.plan().lostAfterMillis();
        Set<String> awaited = listAwaited(rollout);
        Map<InstanceRef, InstanceProgress> silent = new TreeMap<>();
        around.absentMillis().forEach((instance, millis) -> {
            Target target = rollout.targets().get(instance);
            if (target == null
                    || millis < limit
                    || restarts.explainsAbsence(instance)
                    || awaited.contains(instance.application())) return;
            if (!FleetRules.needsConnection(record, instance, target.progress())) return;
            String why = millis == Presence.FLAPPING
                    ? "it reconnected " + Presence.RETURNS_MAX + " times"
                    : "it was disconnected for " + RolloutReasons.formatMillis(limit);
            silent.put(instance, giveUp(rollout, around, instance, target.progress(), why));
        });
        return mark(rollout, silent);
    }

    /** Returns the progress of an unresponsive target. */
    static InstanceProgress giveUp(
            Rollout rollout, CoordinatorInput around, InstanceRef instance, InstanceProgress progress, String why) {
        String reason = why + (progress.state().isRefusal() ? "; before: " + progress.reason() : "");
        return FleetRules.excuseSilence(rollout, instance, progress, reason, around.nowMillis())
                .orElseGet(() -> progress.advance(
                        InstanceState.LOST, reason, rollout.record().step(), around.nowMillis()));
    }

    private static Optional<Transition> mark(Rollout rollout, Map<InstanceRef, InstanceProgress> next) {
        List<InstanceChange> changes = new ArrayList<>();
        next.forEach((instance, progress) -> changes.add(new InstanceChange(
                instance,
                progress,
                Objects.requireNonNull(rollout.targets().get(instance)).revision())));
        return Moves.mark(changes);
    }

    private static Optional<Transition> failIfNeeded(
            Rollout rollout, CoordinatorInput around, Map<InstanceRef, InstanceProgress> overdue) {
        RolloutRecord record = rollout.record();
        if (record.phase().isUndo()) return Optional.empty();
        VerdictRecord verdict = around.verdict();
        Optional<String> failure = FleetRules.findFailure(rollout, overdue);
        if (failure.isPresent())
            return Optional.of(Moves.back(
                    rollout,
                    findStopCause(rollout, overdue, around.absentMillis().keySet()),
                    failure.get(),
                    around.nowMillis()));
        if (record.phase() == Phase.STAGE
                && verdict != null
                && verdict.at(record.step()).fails())
            return Optional.of(
                    Moves.back(rollout, StopCause.GUARD, describeFailedVerdict(record, verdict), around.nowMillis()));
        return Optional.empty();
    }

    /**
     * Returns the cause if the targets fail a rollout.
     *
     * @param overdue the targets that count as lost although they are not stored as such yet
     * @param absent the targets that are disconnected or keep reconnecting
     */
    private static StopCause findStopCause(
            Rollout rollout, Map<InstanceRef, InstanceProgress> overdue, Set<InstanceRef> absent) {
        Phase phase = rollout.record().phase();
        boolean inUse = phase == Phase.STAGE || phase == Phase.DO_COMMIT;
        StopCause cause = StopCause.INCONCLUSIVE;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress =
                    overdue.getOrDefault(each.getKey(), each.getValue().progress());
            if (progress.dropped() || progress.abstains()) continue;
            boolean died = inUse
                    && progress.state() == InstanceState.LOST
                    && (progress.restarted() || absent.contains(each.getKey()));
            if (died || progress.state() == InstanceState.FAILED) return StopCause.FAILURE;
            if (progress.state() == InstanceState.REJECTED) cause = StopCause.REJECTION;
        }
        return cause;
    }

    private static String describeFailedVerdict(RolloutRecord record, VerdictRecord verdict) {
        return record.kind() == RolloutKind.PROTECTED_WRITE ? verdict.reason() : "judged: " + verdict.reason();
    }

    /** While another rollout restarts an instance, a new cohort would change its values, and make its new process restart again. */
    private static boolean isStageHeld(Rollout rollout, CoordinatorInput around) {
        return around.waits() && rollout.isFleetChanging();
    }

    private static Optional<Transition> replaceCanaries(Rollout rollout, CoordinatorInput around) {
        return rollout.record().phase() == Phase.STAGE
                        && rollout.record().plan().strategy() instanceof Strategy.Progressive plan
                ? new CanaryReplacement(rollout, plan, around).step()
                : Optional.empty();
    }

    /** Waits for the responses of the present phase until its deadline, and then moves on. */
    private static Optional<Transition> await(Rollout rollout, CoordinatorInput around, RestartSequence restarts) {
        RolloutRecord record = rollout.record();
        Map<InstanceRef, InstanceProgress> open = new TreeMap<>();
        rollout.targets()
                .forEach((instance, target) -> PhaseDirectives.of(record, instance, target.progress())
                        .filter(kind -> kind != Directive.Kind.RESTART)
                        .filter(kind ->
                                record.phase().isUndo() || !target.progress().isNewcomer())
                        .ifPresent(kind -> open.put(instance, target.progress())));
        if (open.isEmpty()) {

            if (restarts.isUnfinished() || restarts.isRestartedInstanceAway()) return restarts.startNext();
            return restarts.restartStage().or(() -> forward(rollout, around));
        }
        boolean awaitsFirstVote = !listAwaited(rollout).isEmpty();
        long deadline = deadlineMillis(record);
        if (awaitsFirstVote)
            deadline = Math.max(deadline, record.plan().strategy().applyMillis());
        if (!record.phase().isUndo()
                && open.values().stream().anyMatch(each -> !each.placement().isOriginal()))
            deadline *= NEWCOMER_DEADLINE_FACTOR;
        if (open.keySet().stream().anyMatch(restarts::explainsAbsence)
                || open.values().stream().anyMatch(restarts::isStarting)
                || restarts.waitsForStart())
            deadline = Math.max(deadline, record.plan().restarts().timeoutMillis());
        long waited =
                isCheckedVote(record) && !awaitsFirstVote ? around.timers().votedMillis() : around.elapsedMillis();
        if (waited < deadline) return Optional.empty();
        String why = "it did not respond within " + RolloutReasons.formatMillis(deadline);
        open.replaceAll((instance, progress) -> giveUp(rollout, around, instance, progress, why));
        return giveUpOn(rollout, around, open);
    }

    /**
     * Returns the transition for targets that have not responded in time. A staged rollout stores them as lost first, so that its rollback
     * does not wait for them again, unless it may have to restart them.
     */
    static Optional<Transition> giveUpOn(
            Rollout rollout, CoordinatorInput around, Map<InstanceRef, InstanceProgress> overdue) {
        RolloutPlan plan = rollout.record().plan();
        if (plan.strategy() instanceof Strategy.Progressive && !plan.restarts().isRequested())
            return mark(rollout, overdue);
        return failIfNeeded(rollout, around, overdue).or(() -> mark(rollout, overdue));
    }

    /** Returns the applications whose first vote a checked rollout waits for. The vote timeout starts when there is none. */
    static Set<String> listAwaited(Rollout rollout) {
        return isCheckedVote(rollout.record())
                ? FleetRules.listUnvoted(FleetTally.of(rollout), Response.State.AWAITED::equals)
                : Set.of();
    }

    private static boolean isCheckedVote(RolloutRecord record) {
        return record.phase() == Phase.CAN_COMMIT && record.plan().strategy() instanceof Strategy.Checked;
    }

    private static long deadlineMillis(RolloutRecord record) {
        Strategy strategy = record.plan().strategy();
        if (strategy instanceof Strategy.Checked checked
                && (record.phase() == Phase.CAN_COMMIT || record.phase() == Phase.ABORTING))
            return checked.voteMillis();
        if (record.phase().isUndo()) return strategy.undoMillis();
        if (record.phase() == Phase.CAN_COMMIT && record.isShortTest()) return CanaryTests.SHORT_WAIT_MILLIS;
        if (strategy instanceof Strategy.Atomic atomic) {
            if (record.phase() == Phase.CAN_COMMIT) return atomic.deadlines().prepareMillis();
            if (record.phase() == Phase.PRE_COMMIT) return atomic.deadlines().stageMillis();
        }
        return strategy.applyMillis();
    }

    /** Returns the next transition when every target has responded, and enough of them agree. */
    private static Optional<Transition> forward(Rollout rollout, CoordinatorInput around) {
        RolloutRecord record = rollout.record();
        long now = around.nowMillis();
        return switch (record.phase()) {
            case CAN_COMMIT -> Optional.of(endVote(rollout, around));
            case PRE_COMMIT -> Optional.of(switchAfterVote(rollout, now));
            case STAGE ->
                new StageSequence(rollout, (Strategy.Progressive) record.plan().strategy(), around).end();
            case DO_COMMIT -> Confirmation.end(rollout, around);
            case ABORTING -> Optional.of(Moves.end(rollout, Phase.ABORTED, record.reason(), now));
            case ROLLING_BACK -> Optional.of(Moves.end(rollout, Phase.ROLLED_BACK, record.reason(), now));
            default -> Optional.empty();
        };
    }

    private static Transition endVote(Rollout rollout, CoordinatorInput around) {
        Strategy strategy = rollout.record().plan().strategy();
        long now = around.nowMillis();
        if (strategy instanceof Strategy.Progressive plan) return new StageSequence(rollout, plan, around).enterNext();
        if (!(strategy instanceof Strategy.Checked)) return Moves.advance(rollout, Phase.PRE_COMMIT, now);
        Set<String> silent = FleetRules.listUnvoted(FleetTally.of(rollout), Response.State.SILENT::equals);
        if (silent.isEmpty()) return switchAfterVote(rollout, now);
        return back(rollout, "no instance of " + String.join(", ", silent) + " voted in time", now);
    }

    private static Transition switchAfterVote(Rollout rollout, long now) {
        boolean voted = rollout.targets().values().stream()
                .map(Target::progress)
                .anyMatch(each -> !each.state().isRefusal() && !each.abstains());
        return Moves.switchFiles(rollout, voted ? "" : UNCHECKED, now);
    }

    /** Returns the transition that aborts or rolls back a rollout for a reason that says nothing about its release. */
    public static Transition back(Rollout rollout, String why, long nowMillis) {
        return Moves.back(rollout, StopCause.INCONCLUSIVE, why, nowMillis);
    }
}

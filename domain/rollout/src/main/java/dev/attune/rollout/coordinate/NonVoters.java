package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.FleetRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The targets of one rollout that do not vote, at one moment. The coordinator responds for them, so that all other rules treat them like any
 * target. Only their metrics and the departure of a canary count against a release, because a crash of such a client looks like leaving.
 */
final class NonVoters {
    private final Rollout rollout;
    private final RolloutRecord record;
    private final CoordinatorInput input;

    NonVoters(Rollout rollout, CoordinatorInput input) {
        this.rollout = rollout;
        this.record = rollout.record();
        this.input = input;
    }

    /** Returns the transition with the cause {@link TargetCause#NO_VOTE} for each such target that it enrolls or resets. */
    Transition label(Transition transition) {
        if (transition instanceof Transition.Mark mark) return new Transition.Mark(label(mark.changes()));
        Transition.Move move = (Transition.Move) transition;
        return move.changes().isEmpty() ? move : move.with(label(move.changes()));
    }

    private List<InstanceChange> label(List<InstanceChange> changes) {
        return changes.stream()
                .map(each -> each.next().state() == InstanceState.OFFERED && includes(each.instance())
                        ? new InstanceChange(
                                each.instance(), advance(each.next(), InstanceState.OFFERED), each.expectedRevision())
                        : each)
                .toList();
    }

    private boolean includes(InstanceRef instance) {
        Target known = rollout.targets().get(instance);
        return known == null || known.progress().dropped()
                ? input.nonVoters().contains(instance)
                : known.progress().isNonVoter();
    }

    /** Returns the transition that stores the responses and departures that are due. */
    Optional<Transition> respond() {
        if (record.phase() == Phase.PENDING || record.phase().isEnd()) return Optional.empty();
        List<InstanceChange> changes = new ArrayList<>();
        rollout.targets().forEach((instance, target) -> {
            if (target.progress().isNonVoter())
                findNext(instance, target.progress())
                        .ifPresent(next -> changes.add(new InstanceChange(instance, next, target.revision())));
        });
        return Moves.mark(changes);
    }

    private Optional<InstanceProgress> findNext(InstanceRef instance, InstanceProgress progress) {
        Long absentMillis = input.absentMillis().get(instance);
        if (absentMillis != null && record.phase() == Phase.STAGE)
            return findDeparture(instance, progress, absentMillis);
        if (PhaseDirectives.of(record, instance, progress).isEmpty() && record.phase() != Phase.CAN_COMMIT)
            return Optional.empty();
        if (absentMillis != null) return Optional.of(drop(instance, progress, TargetCause.LEFT.encode()));
        InstanceState response = switch (record.phase()) {
            case CAN_COMMIT -> InstanceState.ACCEPTED;
            case STAGE, DO_COMMIT -> InstanceState.APPLIED;
            default -> InstanceState.REVERTED;
        };
        return response == progress.state() ? Optional.empty() : Optional.of(advance(progress, response));
    }

    private Optional<InstanceProgress> findDeparture(
            InstanceRef instance, InstanceProgress progress, long absentMillis) {
        boolean mayReconnect = absentMillis
                < Math.min(FleetRules.RECONNECTION_MILLIS, record.plan().lostAfterMillis());
        if (!rollout.isCanary(instance)) {
            // The value may have ended a former canary, so the next test waits for it.
            boolean isAwaited = record.isWithdrawn() && progress.placement().place() == TargetPlacement.TESTED;
            return mayReconnect || isAwaited
                    ? Optional.empty()
                    : Optional.of(drop(instance, progress, TargetCause.LEFT.encode()));
        }
        if (mayReconnect && !isCanaryIdle()) return Optional.empty();
        if (progress.state() != InstanceState.APPLIED)
            return Optional.of(drop(instance, progress, TargetCause.LEFT.encode()));
        return Optional.of(
                record.kind() == RolloutKind.PROTECTED_WRITE
                        ? progress.advance(InstanceState.LOST, "it left or crashed", record.step(), input.nowMillis())
                        : drop(instance, progress, TargetCause.ENDED_ITSELF.encode() + ", or crashed"));
    }

    /** A canary that is gone has no work, but must not be replaced as if it were only idle. */
    private boolean isCanaryIdle() {
        VerdictRecord verdict = input.verdict();
        return verdict != null && verdict.at(record.step()) == Judgement.IDLE;
    }

    private InstanceProgress drop(InstanceRef instance, InstanceProgress progress, String reason) {
        return FleetRules.dropStopped(record, instance, progress, reason, input.nowMillis());
    }

    private InstanceProgress advance(InstanceProgress progress, InstanceState state) {
        return progress.advance(state, TargetCause.NO_VOTE.encode(), record.step(), input.nowMillis());
    }
}

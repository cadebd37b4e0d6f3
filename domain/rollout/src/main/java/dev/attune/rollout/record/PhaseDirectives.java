package dev.attune.rollout.record;

import dev.attune.model.rollout.Directive;
import java.util.Optional;

/**
 * Determines the directive for a target in the rollout's current state. The agent sends it, and the coordinator waits
 * for the response. A target without a directive owes no response.
 */
public final class PhaseDirectives {
    private PhaseDirectives() {}

    /** Returns the directive that {@code instance} has to respond to now, if any. */
    public static Optional<Directive.Kind> of(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        InstanceState state = progress.state();
        if (state == InstanceState.LOST || state == InstanceState.REJECTED || state == InstanceState.REVERTED)
            return Optional.empty();
        // A rollback first asks every instance to revert, whatever restart it was in.
        boolean current = !record.phase().isUndo() || progress.step() == record.step();
        if (state == InstanceState.RESTART_PENDING && current) return Optional.empty();
        if (state == InstanceState.RESTARTING && current && !record.phase().isEnd())
            return Optional.of(Directive.Kind.RESTART);
        boolean asked = switch (record.phase()) {
            case QUEUED, PENDING, COMMITTED, ABORTED, ROLLED_BACK -> false;
            case CAN_COMMIT -> state == InstanceState.OFFERED;
            case PRE_COMMIT -> state == InstanceState.ACCEPTED;
            // A canary that abstained is asked again in each step, because it may have been repaired.
            case STAGE ->
                (state == InstanceState.OFFERED
                                || state == InstanceState.ACCEPTED
                                || (progress.abstains() && progress.step() < record.step()))
                        && inCohort(record, instance, progress);
            case DO_COMMIT -> state != InstanceState.APPLIED && state != InstanceState.FAILED;
            case ABORTING -> state != InstanceState.FAILED;
            // A target that failed earlier is asked to revert. One that failed to revert is not asked again.
            case ROLLING_BACK -> state != InstanceState.FAILED || progress.step() < record.step();
        };
        return asked ? of(record.phase()) : Optional.empty();
    }

    /** Returns a phase's directive for the targets that have not responded. */
    public static Optional<Directive.Kind> of(Phase phase) {
        return switch (phase) {
            case QUEUED, PENDING, COMMITTED, ABORTED, ROLLED_BACK -> Optional.empty();
            case CAN_COMMIT -> Optional.of(Directive.Kind.PREPARE);
            case PRE_COMMIT -> Optional.of(Directive.Kind.STAGE);
            case STAGE, DO_COMMIT -> Optional.of(Directive.Kind.COMMIT);
            case ABORTING -> Optional.of(Directive.Kind.ABORT);
            case ROLLING_BACK -> Optional.of(Directive.Kind.REVERT);
        };
    }

    /** Returns whether a target belongs to the present stage's cohort. */
    public static boolean inCohort(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return record.phase() == Phase.STAGE
                && !progress.dropped()
                && CohortOrder.of(record, instance, progress) <= record.at().bound();
    }

    /** Returns whether the files give a target the release now. */
    public static boolean hasRelease(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return record.phase() == Phase.DO_COMMIT || inCohort(record, instance, progress);
    }

    /** Returns whether a target has the release, and the rollout fails if its process ends. */
    public static boolean mustStayUp(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        if (progress.state().isRefusal()) return false;
        if (record.phase() == Phase.STAGE) return inCohort(record, instance, progress);
        return record.phase() == Phase.DO_COMMIT && progress.restarted();
    }
}

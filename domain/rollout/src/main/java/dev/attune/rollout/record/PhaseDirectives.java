package dev.attune.rollout.record;

import dev.attune.model.rollout.Directive;
import java.util.Optional;

/**
 * What a rollout asks of a target where it stands. The coordinator waits for whom something is asked; the agent asks
 * it. An instance that is asked nothing has settled.
 */
public final class PhaseDirectives {
    private PhaseDirectives() {}

    /** What is asked of {@code instance} now, if anything. */
    public static Optional<Directive.Kind> of(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        InstanceState state = progress.state();
        if (state == InstanceState.LOST || state == InstanceState.REJECTED || state == InstanceState.REVERTED)
            return Optional.empty();
        // A rollback first asks every instance to revert, whatever restart it was in.
        boolean current = !record.phase().isUndo() || progress.step() == record.step();
        if (state == InstanceState.RESTART_PENDING && current) return Optional.empty();
        if (state == InstanceState.RESTARTING && current && !record.phase().isEnd())
            return Optional.of(Directive.Kind.RESTART);
        boolean asked =
                switch (record.phase()) {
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
                    // One that failed before is asked to go back; one that failed to go back is not asked again.
                    case ROLLING_BACK -> state != InstanceState.FAILED || progress.step() < record.step();
                };
        return asked ? of(record.phase()) : Optional.empty();
    }

    /** What a phase asks of those who have not answered. */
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

    /** Returns whether a target has the release, and the rollout fails if its process ends. */
    public static boolean mustStayUp(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        if (progress.state().isRefusal()) return false;
        if (record.phase() == Phase.STAGE) return inCohort(record, instance, progress);
        return record.phase() == Phase.DO_COMMIT && progress.restarted();
    }
}

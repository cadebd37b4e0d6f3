package dev.attune.rollout.coordinate;

import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.Target;
import java.util.Map;
import java.util.Set;

/** Why a rollout is aborted or rolled back. */
public enum StopCause {
    /** An abort, or a write that replaces it. */
    PERSON,
    /** The writer no longer wants it now, which says nothing about the release. */
    CANCEL,
    /** A rollout that takes over, and may keep some of its values on purpose. */
    OVERRIDE,
    GUARD,
    /** An instance could not apply the release, or vanished while it had it. */
    FAILURE,
    /** An instance rejected the release, and will check it again if it is repeated. */
    REJECTION,
    /** The source that started the rollout has other values now. */
    SOURCE,
    /** A timeout or a limit, which says nothing about the release. */
    INCONCLUSIVE;

    /**
     * Returns the cause if the targets fail a rollout.
     *
     * @param overdue the targets that count as lost although they are not stored as such yet
     * @param absent the targets that are disconnected or keep reconnecting
     */
    static StopCause ofTargets(Rollout rollout, Map<InstanceRef, InstanceProgress> overdue, Set<InstanceRef> absent) {
        Phase phase = rollout.record().phase();
        boolean inUse = phase == Phase.STAGE || phase == Phase.DO_COMMIT;
        StopCause cause = INCONCLUSIVE;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress =
                    overdue.getOrDefault(each.getKey(), each.getValue().progress());
            if (progress.dropped() || progress.abstains()) continue;
            boolean died = inUse
                    && progress.state() == InstanceState.LOST
                    && (progress.restarted() || absent.contains(each.getKey()));
            if (died || progress.state() == InstanceState.FAILED) return FAILURE;
            if (progress.state() == InstanceState.REJECTED) cause = REJECTION;
        }
        return cause;
    }

    /** Returns whether pipelines must not release the same values again. */
    public boolean blocksRetry() {
        return this == PERSON || this == OVERRIDE || this == GUARD || this == FAILURE;
    }
}

package dev.attune.model.rollout;

/** Why a rollout is aborted or rolled back. The record of its write stores the name. */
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
    /** There is a doubt, and no test could settle it. */
    UNTESTED,
    /** A timeout or a limit, which says nothing about the release. */
    INCONCLUSIVE;

    /** Returns whether pipelines must not release the same values again. */
    public boolean blocksRetry() {
        return this == PERSON || this == OVERRIDE || this == GUARD || this == FAILURE || this == UNTESTED;
    }
}

package dev.attune.rollout.coordinate;

/** Why a rollout is aborted or rolled back. */
public enum StopCause {
    /** An abort, or a write or rollout that replaces it. */
    PERSON,
    GUARD,
    /** An instance could not apply the release. */
    FAILURE,
    /** An instance rejected the release, and will check it again if it is repeated. */
    REJECTION,
    /** The source that started the rollout has other values now. */
    SOURCE,
    /** A timeout, a lost instance or a limit, which says nothing about the release. */
    INCONCLUSIVE;

    /** Returns whether pipelines must not release the same values again. */
    public boolean blocksRetry() {
        return this == PERSON || this == GUARD || this == FAILURE;
    }
}

package dev.attune.api.apply;

/** How a desired content relates to the current release. */
public enum DriftState {
    SAME,
    NEW,
    CHANGED,
    DELETED,
    /** A rollout in progress brings the desired content. */
    RELEASING,
    REFUSED
}

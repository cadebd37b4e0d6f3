package dev.attune.rollout.rules;

/** The ways in which an instance closes its last subscription on purpose. */
public enum Departure {
    /** A signal has stopped it, or its client does not say. */
    STOPPED,
    /** It has ended without a signal. It may have finished its work, or given up because of a value. */
    ENDED_ITSELF,
    /** Its start has failed. A rollout with restarts keeps the instance, so that its next process can get the release. */
    FAILED_START
}

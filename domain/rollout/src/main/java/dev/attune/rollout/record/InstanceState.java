package dev.attune.rollout.record;

/** The state of a target in a rollout. Wire-stable: the ordinal is the wire number. */
public enum InstanceState {
    /** Is a target, and has not responded yet. */
    OFFERED,
    /** Voted yes. */
    ACCEPTED,
    /** Has stored the value durably (R3). */
    PREPARED,
    /** Has applied the release. */
    APPLIED,
    /** Rejected the release. */
    REJECTED,
    /** Could not execute a directive. */
    FAILED,
    /** Uses the previous value, and has discarded the new one. */
    REVERTED,
    /** Stopped, had no connection for too long, or did not respond in time. It learns the decision when it returns. */
    LOST,
    /** Needs a restart to use the release, or to stop using it, and waits for its turn. */
    RESTART_PENDING,
    /** Was told to restart, and has not yet reported that it is ready. */
    RESTARTING;

    /** Returns whether the instance rejected the release, failed or is lost. */
    public boolean isRefusal() {
        return this == REJECTED || this == FAILED || this == LOST;
    }
}

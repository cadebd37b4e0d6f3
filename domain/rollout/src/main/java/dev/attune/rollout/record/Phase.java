package dev.attune.rollout.record;

import java.util.Locale;

/** The phase of a rollout. Wire-stable: the ordinal is the wire number. */
public enum Phase {
    /** Waits for another rollout of one of its files. */
    QUEUED,
    /** Has locked its files; the targets are being stored. */
    PENDING,
    /** Every target checks the value and votes. */
    CAN_COMMIT,
    /** The targets that voted yes store the value durably. */
    PRE_COMMIT,
    /** A stage's cohort has the release, the others do not. */
    STAGE,
    /** The switch is decided: all instances get the release. */
    DO_COMMIT,
    /** The release is cancelled before any instance used it. Instances that accepted it discard it. */
    ABORTING,
    /** The former releases are current again. */
    ROLLING_BACK,
    /** Ended: the new releases are current. */
    COMMITTED,
    /** Ended: the former releases are current, and no target ever used the new ones. */
    ABORTED,
    /** Ended: the former releases are current again. */
    ROLLED_BACK;

    /** Returns the phase in words, for messages. */
    public String label() {
        return switch (this) {
            case PENDING -> "starting";
            case CAN_COMMIT -> "validating";
            case PRE_COMMIT -> "preparing";
            case STAGE -> "rolling out";
            case DO_COMMIT -> "committing";
            case COMMITTED -> "completed";
            default -> name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    /** Returns whether the rollout has ended. Its phase then never changes again. */
    public boolean isEnd() {
        return this == COMMITTED || this == ABORTED || this == ROLLED_BACK;
    }

    /** Returns whether the rollout is being undone, or has been. */
    public boolean isFailure() {
        return isUndo() || this == ABORTED || this == ROLLED_BACK;
    }

    /** Returns whether an abort or a rollback is in progress. */
    public boolean isUndo() {
        return this == ABORTING || this == ROLLING_BACK;
    }
}

package dev.attune.consensus.bootstrap;

/** A member's response to a peer that starts with an empty disk. Wire-stable: the ordinal is the wire number. */
public enum DiskIdResponse {
    /** The responder has recorded the requester's disk, and had not voted when it did so. */
    TOGETHER,
    /** The responder has recorded the requester's disk, and knows of no earlier one. */
    NOTED,
    /** The requester had, or may have had, another disk. Its promises were lost with that disk. */
    OTHER_DISK,
    /** Like {@link #OTHER_DISK}, but these two are the only voters, so the responder has no quorum for a recovery. */
    OTHER_DISK_OF_TWO;

    /** Returns whether the requester may be a new member, as far as the responder knows. */
    boolean isNoted() {
        return this == TOGETHER || this == NOTED;
    }

    /** Decodes a response. An unknown value counts as the worst case, {@link #OTHER_DISK}. */
    static DiskIdResponse of(int ordinal) {
        return ordinal >= 0 && ordinal < values().length ? values()[ordinal] : OTHER_DISK;
    }
}

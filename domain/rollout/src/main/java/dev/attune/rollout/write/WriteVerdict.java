package dev.attune.rollout.write;

import dev.attune.rollout.rules.FleetTally;

/**
 * The next step of a checked write.
 *
 * @param reason why it is refused or rolled back; for {@code PUBLISH}, what was not checked; otherwise empty
 * @param tally the responses on which the verdict is based
 */
public record WriteVerdict(Kind kind, String reason, FleetTally tally) {
    /** What the writer's node must do. */
    public enum Kind {
        /** Store only an audit record. */
        REFUSE,
        /** Commit the write. If an instance has accepted it, lock its files, and store how to undo it and who must confirm it. */
        PUBLISH,
        /** Unlock the files, and report success. */
        RELEASE,
        /** Return the files to their earlier releases. */
        ROLL_BACK,
        /** Pass the write on to a rollout, because its outcome is still open. */
        HAND_OVER
    }
}

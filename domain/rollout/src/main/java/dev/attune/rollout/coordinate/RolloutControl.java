package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.StopCause;

/**
 * An operator's command for a running rollout.
 *
 * @param author who issued the command
 * @param reason the author's explanation; may be empty
 * @param cause the cause of an abort; other commands ignore it
 */
public record RolloutControl(Kind kind, String author, String reason, StopCause cause) {
    /** Creates the command of a person. */
    public RolloutControl(Kind kind, String author, String reason) {
        this(kind, author, reason, StopCause.PERSON);
    }

    /** The available commands. */
    public enum Kind {
        /** Stops a queued or progressive rollout from advancing. It can still roll back automatically. */
        PAUSE,
        /** Continues a paused rollout. */
        RESUME,
        /** Starts the next stage without waiting for the current one to pass. */
        PROMOTE,
        /** Ends the rollout and retains or restores the previous releases. */
        ABORT
    }

    /** Returns the reason to store in the record: {@code word by author: reason}. */
    String formatReason(String word) {
        return (cause == StopCause.CANCEL ? "cancelled" : word) + " by " + describeAuthor();
    }

    String describeAuthor() {
        return author + (reason.isEmpty() ? "" : ": " + reason);
    }
}

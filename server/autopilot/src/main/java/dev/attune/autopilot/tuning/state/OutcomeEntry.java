package dev.attune.autopilot.tuning.state;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;

/**
 * A later outcome of a decision. Written once.
 *
 * @param by the policy or the user that caused it
 * @param sentence the explanation, with the observed values
 * @param release the release that it created; 0 for none
 */
public record OutcomeEntry(What what, long atMillis, String by, String sentence, long release) {
    /** The kind of outcome. */
    public enum What {
        /** A user approved the change, and it was applied. */
        APPROVED,
        /** A user rejected the change. */
        REJECTED,
        /** The proposal expired or became obsolete before it was approved. */
        EXPIRED,
        /** The change passed verification. */
        KEPT,
        /** The change was rolled back. */
        REVERTED,
        /** Someone else changed the key before the change could be verified. */
        OVERTAKEN
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static OutcomeEntry decode(Bytes stored) {
        return Records.read(stored, OutcomeEntry.class);
    }
}

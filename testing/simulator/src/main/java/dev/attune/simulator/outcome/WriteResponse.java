package dev.attune.simulator.outcome;

import java.util.Set;

/**
 * What Attune said of a write.
 *
 * @param release the release that it names; 0 for none
 * @param applied the number of instances that it says applied the write
 * @param missed the number of instances that it says did not respond, or abstained
 * @param unchecked the applications that it names as unchecked
 * @param blamed the instance that it says rejected the write or failed; empty for none
 * @param text the response as it arrived
 */
public record WriteResponse(
        Outcome outcome, long release, int applied, int missed, Set<String> unchecked, String blamed, String text) {
    public WriteResponse {
        unchecked = Set.copyOf(unchecked);
    }

    /** The outcomes. A write that was too early for its turn is {@code BUSY}, and so is one that found no quorum. */
    public enum Outcome {
        RELEASED,
        REFUSED,
        BUSY,
        ROLLED_BACK,
        OPEN,
        UNKNOWN;

        boolean isFinal() {
            return this != OPEN && this != UNKNOWN;
        }

        boolean isUnpublished() {
            return this == REFUSED || this == BUSY;
        }
    }

    /** Returns a response that counts no instances. */
    public static WriteResponse of(Outcome outcome, String blamed, String text) {
        return new WriteResponse(outcome, 0, 0, 0, Set.of(), blamed, text);
    }
}

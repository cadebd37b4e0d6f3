package dev.attune.services.pipeline;

import dev.attune.api.apply.VoteResponse;
import java.util.Locale;

/**
 * The result of the instances' vote on content that is not published.
 *
 * @param summary one sentence, which names the instance and its reason after a rejection
 */
public record DryRunVote(Outcome outcome, String summary) {
    public static final DryRunVote NO_VOTERS = unchecked("no voting instance reads these files");

    /** The verdict. */
    public enum Outcome {
        ACCEPTED,
        REJECTED,
        /** No instance of an affected application has voted. */
        UNCHECKED
    }

    public static DryRunVote unchecked(String cause) {
        return new DryRunVote(Outcome.UNCHECKED, "not checked: " + cause);
    }

    public VoteResponse toResponse() {
        return new VoteResponse(outcome.name().toLowerCase(Locale.ROOT), summary);
    }
}

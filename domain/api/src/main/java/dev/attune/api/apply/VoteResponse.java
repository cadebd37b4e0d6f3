package dev.attune.api.apply;

/**
 * What the running instances say about content that is not published.
 *
 * @param outcome {@code accepted}, {@code rejected}, or {@code unchecked} if no instance of an affected application has voted
 * @param summary one sentence, which names the instance and its reason after a rejection
 */
public record VoteResponse(String outcome, String summary) {
    /** The outcome if an instance objects. */
    public static final String REJECTED = "rejected";
}

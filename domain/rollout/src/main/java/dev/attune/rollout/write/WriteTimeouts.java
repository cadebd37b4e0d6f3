package dev.attune.rollout.write;

/**
 * How long a write waits for instances.
 *
 * @param firstVoteMillis for the first vote of each application
 * @param otherVotesMillis for the other instances of an application, after its first vote
 * @param silenceRefuses whether the write is refused if an application's first vote does not come
 * @param byMajority whether the write also waits after an objection, because the other instances can outvote it
 */
public record WriteTimeouts(long firstVoteMillis, long otherVotesMillis, boolean silenceRefuses, boolean byMajority) {
    /** After this time, the writer is told that the outcome is open. Clients give up after ten seconds. */
    public static final long RESPONSE_MILLIS = 6_000;

    /** The timeouts of a dry run. */
    public static final WriteTimeouts DRY_RUN = new WriteTimeouts(8_000, 2_000, false);

    /** Those of the dry run before a short test. The vote of the write must fit into the same request. */
    public static final WriteTimeouts SHORT_DRY_RUN = new WriteTimeouts(2_000, 1_000, false);

    private static final long FIRST_VOTE_MILLIS = 30_000;

    public WriteTimeouts(long firstVoteMillis, long otherVotesMillis, boolean silenceRefuses) {
        this(firstVoteMillis, otherVotesMillis, silenceRefuses, false);
    }

    public WriteTimeouts withMajority(boolean decides) {
        return new WriteTimeouts(firstVoteMillis, otherVotesMillis, silenceRefuses, decides);
    }

    /**
     * Returns the timeouts of a write. An urgent one must get past a hung instance, so it waits only briefly.
     *
     * @param voteMillis the vote timeout of the environment
     */
    public static WriteTimeouts of(long voteMillis, boolean urgent) {
        if (urgent) return new WriteTimeouts(voteMillis, voteMillis, false);
        return new WriteTimeouts(Math.max(voteMillis, FIRST_VOTE_MILLIS), voteMillis, true);
    }
}

package dev.attune.server.membership;

/**
 * The rule of readiness: an impaired node refuses clients only while another node can serve them. Old values are better than none, so a
 * fault that all nodes share takes none of them out of service. A node applies the rule once a second to each kind of impairment. Not
 * thread-safe.
 */
final class ReadinessRule {
    /** No node is ready during an election, which must not bring clients back. */
    static final int ELECTION_ROUNDS = 10;
    /** Ends well within the start timeout of the SDK. */
    static final int NO_MAJORITY_ROUNDS = 2;

    /** The state of the other nodes. */
    enum Peers {
        /** One of them can serve this node's clients. */
        SUBSTITUTE,
        /** None is known to be ready, but they may elect a leader. */
        NOT_READY,
        /** Too many voters are unreachable for an election. */
        NO_MAJORITY;

        static Peers of(boolean hasSubstitute, int voters, long unreachableVoters) {
            if (hasSubstitute) return SUBSTITUTE;
            return unreachableVoters > 0 && 2 * unreachableVoters >= voters ? NO_MAJORITY : NOT_READY;
        }
    }

    private boolean refuses;
    private int roundsAlone;

    /** @param refuses whether the node refuses clients before it has heard from the others */
    ReadinessRule(boolean refuses) {
        this.refuses = refuses;
    }

    /** Records a round, and returns whether the node refuses clients. */
    boolean observe(boolean impaired, Peers peers) {
        if (!impaired || peers == Peers.SUBSTITUTE) {
            refuses = impaired;
            roundsAlone = 0;
        } else if (refuses) {
            refuses = ++roundsAlone < (peers == Peers.NO_MAJORITY ? NO_MAJORITY_ROUNDS : ELECTION_ROUNDS);
        }
        return refuses;
    }
}

package dev.attune.consensus.paxos.message;

/**
 * A round, which increases with each election, and the member that proposes in it. An acceptor never accepts ballots of
 * the same round from two owners, so a round has at most one leader.
 *
 * @param round 0 for the ballot before all others
 * @param owner the member's id; empty in round 0
 */
public record Ballot(long round, String owner) implements Comparable<Ballot> {
    /** Before all others; nobody proposes in it. */
    public static final Ballot ZERO = new Ballot(0, "");

    public Ballot {
        if (round < 0) throw new IllegalArgumentException("round: " + round + " (expected: >= 0)");
        if (owner.length() > 63 || owner.isEmpty() != (round == 0))
            throw new IllegalArgumentException(
                    "owner: \"" + owner + "\" (expected: 1 to 63 characters, none in round 0)");
    }

    /** Returns whether an acceptor that promised {@code promised} may still accept this ballot. */
    public boolean isAcceptableAfter(Ballot promised) {
        return round > promised.round || equals(promised);
    }

    @Override
    public int compareTo(Ballot other) {
        int byRound = Long.compare(round, other.round);
        return byRound != 0 ? byRound : owner.compareTo(other.owner);
    }

    @Override
    public String toString() {
        return round + "/" + owner;
    }
}

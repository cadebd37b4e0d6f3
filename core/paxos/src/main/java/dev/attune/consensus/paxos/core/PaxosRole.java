package dev.attune.consensus.paxos.core;

/** A member's current role. In every role, a voter also acts as acceptor and learner. */
public enum PaxosRole {
    /** Follows a leader, or waits for one. */
    FOLLOWER,
    /** Asks the voters whether they would promise a new ballot (pre-vote). */
    PROBING,
    /**
     * Proposer in phase 1: collects promises, learns the chosen values, and proposes again those that may be chosen.
     */
    PREPARING,
    /** Proposer in phase 2 for all open slots. */
    LEADER
}

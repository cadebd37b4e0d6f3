package dev.attune.consensus;

import java.util.Optional;

/**
 * One member's view of the log at one moment. What it says about other members may be stale.
 *
 * @param term the Raft term, or the round of the Paxos ballot; increases with each election, so it fences earlier
 *     leaders
 * @param committedIndex the highest index that this member knows to be committed
 * @param appliedIndex the highest index that this member has applied; at most {@code committedIndex}
 * @param firstIndex the lowest index still in this member's log; earlier entries are in the snapshot
 * @param lastIndex the highest index in this member's log, committed or not
 */
public record LogStatus(
        MemberId self,
        Role role,
        Optional<MemberId> leader,
        long term,
        long firstIndex,
        long lastIndex,
        long committedIndex,
        long appliedIndex,
        Membership membership) {
    /** A member's current role. */
    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        LEARNER,
        /** Votes, or will once it is promoted, but stores no state. It can neither lead nor serve reads. */
        WITNESS,
        /** Has a corrupt log, and neither votes nor acknowledges until it has recovered from the others (G7). */
        REPAIRING,
        /** Stopped after a fatal error, or removed. It does not take part again without a restart. */
        FAILED
    }

    public boolean isLeader() {
        return role == Role.LEADER;
    }
}

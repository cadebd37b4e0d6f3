package dev.attune.server.membership;

import java.util.OptionalLong;

/**
 * Decides when a node is stalled, and when it steps aside. A node is stuck while one fsync is pending, or while it applies nothing
 * although another node is ahead. A slow node makes progress, and is not stuck. The rule counts rounds instead of time, so a pause of
 * the whole process is no stall. Not thread-safe.
 */
final class StallRule {
    /** A node is stalled after it was stuck for this many rounds, and until it has been current for as many. */
    static final int STALL_ROUNDS = 5;

    /** Nodes that share a disk stall and recover at slightly different times, so a substitute must last this many rounds. */
    static final int SUBSTITUTE_ROUNDS = 3;

    /**
     * What a node observes in one round.
     *
     * @param pendingSync identifies the fsync in progress
     * @param behind whether another node had a later revision a round ago
     * @param hasSubstitute whether another node is ready
     */
    record Round(long appliedIndex, OptionalLong pendingSync, boolean behind, boolean hasSubstitute) {}

    private Round last = new Round(-1, OptionalLong.empty(), false, false);
    private int stuckRounds;
    private int recoveryLeft;
    private int substituteRounds;
    private int graceLeft;

    void observe(Round now) {
        boolean stuck = (now.pendingSync().isPresent() && now.pendingSync().equals(last.pendingSync()))
                || (now.behind() && now.appliedIndex() == last.appliedIndex());
        last = now;
        stuckRounds = stuck ? stuckRounds + 1 : 0;
        if (stuckRounds >= STALL_ROUNDS) recoveryLeft = STALL_ROUNDS;
        else if (isStalled() && !stuck && !now.behind()) recoveryLeft--;

        substituteRounds = stuckRounds >= STALL_ROUNDS && now.hasSubstitute() ? substituteRounds + 1 : 0;
        if (!isStalled()) graceLeft = 0;
        else if (substituteRounds >= SUBSTITUTE_ROUNDS || (stepsAside() && now.hasSubstitute()))
            graceLeft = ClientGate.GRACE_ROUNDS;
        else if (stepsAside()) graceLeft--;
    }

    boolean isStuck() {
        return stuckRounds > 0;
    }

    boolean isStalled() {
        return recoveryLeft > 0;
    }

    /** Returns whether the node gives up its clients and its leadership. */
    boolean stepsAside() {
        return graceLeft > 0;
    }
}

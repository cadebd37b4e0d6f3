package dev.attune.server.membership;

import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;

/**
 * Finds out whether a node keeps up with its cluster, from the age of its unfinished work. A round is late if one fsync has lasted
 * through all of it, or if the node lacks a revision that another node reported {@link #APPLY_ROUNDS} rounds ago. Late rounds add up
 * until the node has been on time for a while, so slow progress does not hide a stall, and a recovery is not reported too early.
 *
 * <p>It counts rounds instead of time, so a pause of the whole process is no stall. Not thread-safe.
 */
final class LagTracker {
    /** The report itself is a round old. */
    static final int APPLY_ROUNDS = 2;
    /** This many late rounds are a stall, and as many timely ones in a row end it. */
    static final int STALL_ROUNDS = 5;
    /** Nodes that share a disk stall and recover at slightly different times. */
    static final int CONFIRM_ROUNDS = 3;

    private final Queue<Long> reportedRevisions = new ArrayDeque<>();
    private OptionalLong lastSync = OptionalLong.empty();
    private int lateRounds;
    private int timelyRounds;
    private int lateBesideReadyNode;
    private boolean slowSync;

    /**
     * What a node observes in one round.
     *
     * @param newestRevision the highest revision that another node has reported; 0 for none
     * @param pendingSync identifies the fsync in progress
     * @param otherIsReady whether another node reports no problem
     */
    record Round(long revision, long newestRevision, OptionalLong pendingSync, boolean otherIsReady) {}

    void observe(Round now) {
        boolean syncing = now.pendingSync().isPresent() && now.pendingSync().equals(lastSync);
        lastSync = now.pendingSync();
        reportedRevisions.add(now.newestRevision());
        boolean behind = reportedRevisions.size() > APPLY_ROUNDS && reportedRevisions.remove() > now.revision();
        if (syncing || behind) {
            lateRounds++;
            timelyRounds = 0;
            slowSync |= syncing;
            if (isStalled() && !isWorseThanOthers())
                lateBesideReadyNode = now.otherIsReady() ? lateBesideReadyNode + 1 : 0;
        } else if (isLate() && ++timelyRounds == STALL_ROUNDS) {
            lateRounds = 0;
            lateBesideReadyNode = 0;
            slowSync = false;
        }
    }

    /** Returns whether a recent round was late. */
    boolean isLate() {
        return lateRounds > 0;
    }

    boolean isStalled() {
        return lateRounds >= STALL_ROUNDS;
    }

    /** Returns whether the stall has continued while another node was ready. */
    boolean isWorseThanOthers() {
        return lateBesideReadyNode >= CONFIRM_ROUNDS;
    }

    /** Returns whether an fsync caused one of the late rounds. */
    boolean hasSlowSyncs() {
        return slowSync;
    }
}

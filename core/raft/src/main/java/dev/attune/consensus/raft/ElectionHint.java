package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.option.NodeOptions;
import dev.attune.consensus.MemberId;
import java.util.Collection;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Briefly shortens the election timeout when the connection to the leader closes, which usually means that its process
 * died. A live leader continues to send heartbeats over a new connection, and then nothing happens. Every vote is still
 * preceded by a pre-vote, which succeeds only if a majority has lost the leader too (G10).
 *
 * <p>The remaining members notice the loss at the same moment, so they start elections in the order of their names.
 * With random timeouts, two would often start at once, and a split vote costs a whole timeout.
 */
final class ElectionHint {
    private static final int FIRST_SHARE = 50;
    private static final int FIRST_MILLIS_MIN = 20;
    private static final int TURN_SHARE = 12;
    private static final int TURN_MILLIS_MIN = 80;

    private final Node node;
    private final NodeOptions options;
    private final ScheduledExecutorService timer;
    private final int usualMillis;
    private final int usualSpreadMillis;

    // Guarded by this.
    private boolean shortened;
    private long round;

    /** @param options those that the node was started with */
    ElectionHint(Node node, NodeOptions options, ScheduledExecutorService timer) {
        this.node = node;
        this.options = options;
        this.timer = timer;
        this.usualMillis = options.getElectionTimeoutMs();
        this.usualSpreadMillis = options.getRaftOptions().getMaxElectionDelayMs();
    }

    /** Returns the number of members that start an election before this one. */
    static int rank(MemberId self, MemberId lost, Collection<MemberId> voters) {
        return (int) voters.stream()
                .filter(each -> !each.equals(lost) && each.value().compareTo(self.value()) < 0)
                .count();
    }

    synchronized void shortenTimeout(int rank) {
        int first = Math.max(FIRST_MILLIS_MIN, usualMillis / FIRST_SHARE);
        int turn = Math.max(TURN_MILLIS_MIN, usualMillis / TURN_SHARE);
        if (shortened || turn >= usualMillis) return;
        shortened = true;
        long mine = ++round;
        options.getRaftOptions().setMaxElectionDelayMs(first / 4);
        node.resetElectionTimeoutMs(first + rank * turn);
        // Its own timer retains the staggered timeout, but it may grant its vote as soon as the first candidate asks.
        options.setElectionTimeoutMs(first);
        timer.schedule(() -> restoreTimeout(mine), 2L * usualMillis, TimeUnit.MILLISECONDS);
    }

    /** Restores the usual timeout, when the group has a leader again or the hint has expired. */
    synchronized void restoreTimeout() {
        if (!shortened) return;
        shortened = false;
        options.getRaftOptions().setMaxElectionDelayMs(usualSpreadMillis);
        node.resetElectionTimeoutMs(usualMillis);
    }

    private synchronized void restoreTimeout(long whichRound) {
        if (whichRound == round) restoreTimeout();
    }
}

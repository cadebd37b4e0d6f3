package dev.attune.services.base.cluster;

import dev.attune.consensus.MemberId;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Operations on the server cluster. Any node accepts them, and forwards membership and leadership changes to the
 * leader. Thread-safe; only {@link #writeBackup} blocks.
 */
public interface ClusterOperations {
    ClusterStatus status();

    /** Queries the health of every member. Members that do not respond are omitted. */
    CompletableFuture<Map<MemberId, MemberHealth>> health();

    /** Adds a non-voting member, which must be started with {@code --join}. */
    CompletableFuture<Void> addLearner(Member member);

    /** Adds a witness, which will vote and stores no data. Refused unless the cluster uses Paxos. */
    CompletableFuture<Void> addWitness(Member member);

    /** Promotes a learner that has caught up to a voter. */
    CompletableFuture<Void> promote(MemberId member);

    /** Removes a member permanently. Its id is never reused. */
    CompletableFuture<Void> remove(MemberId member);

    /** Transfers leadership, and completes once the old leader has stepped down. */
    CompletableFuture<Void> transferLeadership(MemberId to);

    /** Writes a checksummed backup of the state at one revision. Blocks until it is written. */
    void writeBackup(OutputStream out) throws IOException;
}

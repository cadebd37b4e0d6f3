package dev.attune.services.base.cluster;

import dev.attune.consensus.MemberId;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/**
 * Operations on the server cluster. Any node accepts them, and forwards membership and leadership changes to the
 * leader. Thread-safe; only {@link #status} does not block.
 */
public interface ClusterOperations {
    ClusterStatus status();

    /** Queries the health of every member. Members that do not respond are omitted. */
    Map<MemberId, MemberHealth> health();

    /** Adds a non-voting member, which must be started with {@code --join}. */
    void addLearner(Member member);

    /** Adds a witness, which will vote and stores no data. Refused unless the cluster uses Paxos. */
    void addWitness(Member member);

    /** Promotes a learner that has caught up to a voter. */
    void promote(MemberId member);

    /** Removes a member permanently. Its id is never reused. */
    void remove(MemberId member);

    /** Transfers leadership, and returns once the old leader has stepped down. */
    void transferLeadership(MemberId to);

    /** Writes a checksummed backup of the state at one revision. */
    void writeBackup(OutputStream out) throws IOException;
}

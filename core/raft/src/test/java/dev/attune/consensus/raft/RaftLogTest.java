package dev.attune.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.LogCluster;
import dev.attune.consensus.Membership;
import dev.attune.consensus.ReplicatedLogContract;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
final class RaftLogTest extends ReplicatedLogContract {
    @Override
    protected LogCluster newCluster(Path root) {
        // The leader steps down if a busy machine delays both followers for this long.
        return new RaftCluster(root, Duration.ofSeconds(2));
    }

    @Test
    void soleVoter_thatHasAppliedItsLog_needsNoReadRound() throws Exception {
        cluster.start(A, Membership.voters(A));
        awaitLeader(A);
        write(A, "x");
        long applied = cluster.log(A).status().appliedIndex();

        for (int i = 0; i < 100; i++)
            assertThat(cluster.log(A).readBarrier().getNow(0L)).isEqualTo(applied);
    }
}

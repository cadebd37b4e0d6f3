package dev.attune.server.node;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.model.kv.KeyValue;
import dev.attune.server.session.SessionRoutes;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.cluster.RebalanceService;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;

/**
 * Closes a few sessions per round while this node serves more instances than the average, after an administrator requested it. The SDK
 * reconnects to another of its endpoints. Not thread-safe.
 */
final class SessionBalancer {
    private static final int ROUNDS_MAX = 120;
    private static final int STEP_DIVISOR = 20;
    private static final double TOLERANCE = 1.05;

    private final KeyspaceClient keys;
    private final ClusterOperations cluster;
    private final SessionRoutes sessions;
    private long requestRevision = -1;
    private int roundsLeft;
    private long closed;

    SessionBalancer(KeyspaceClient keys, ClusterOperations cluster, SessionRoutes sessions) {
        this.keys = keys;
        this.cluster = cluster;
        this.sessions = sessions;
    }

    /** Runs one round; blocks. Called once a second. */
    void runRound() {
        long revision = keys.one(RebalanceService.REQUEST, ReadLevel.STALE)
                .map(KeyValue::modRevision)
                .orElse(0L);
        if (requestRevision >= 0 && revision > requestRevision) {
            roundsLeft = ROUNDS_MAX;
            closed = 0;
        }
        requestRevision = revision;
        if (roundsLeft == 0) return;
        roundsLeft--;
        closeSurplus(cluster.health());
    }

    private void closeSurplus(Map<MemberId, MemberHealth> health) {
        LogStatus log = cluster.status().log();
        Map<MemberId, MemberHealth> serving = new HashMap<>(health);
        serving.keySet().retainAll(log.membership().keepers());
        serving.values().removeIf(each -> !each.upkeep().notReady().isEmpty());
        MemberHealth own = serving.get(log.self());
        if (own == null) return;
        IntSummaryStatistics all =
                serving.values().stream().mapToInt(MemberHealth::instances).summaryStatistics();
        long surplus = own.instances() - (long) Math.ceil(all.getAverage() * TOLERANCE);
        // Clients that know only this node come back to it, and must not be disconnected in every round.
        long count = Math.min(Math.min(surplus, all.getSum() - closed), own.instances() / STEP_DIVISOR + 1);
        if (count > 0) closed += sessions.closeOldest(count);
    }
}

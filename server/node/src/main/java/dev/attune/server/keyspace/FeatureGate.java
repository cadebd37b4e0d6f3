package dev.attune.server.keyspace;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.cluster.Member;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Checks a feature against the levels in the member records. A member rewrites its record before it serves, also after a downgrade, so
 * a member that is down counts with its last version. Witnesses hold no state and do not count.
 */
record FeatureGate(KeyspaceClient store, Supplier<LogStatus> log) {
    CompletableFuture<Void> require(ClusterFeature feature) {
        return findOlder(feature, ReadLevel.STALE)
                // This node may lag, so only the newest state can justify a refusal.
                .thenCompose(
                        older -> older.isEmpty() ? completedFuture(older) : findOlder(feature, ReadLevel.LINEARIZABLE))
                .thenAccept(older -> {
                    if (!older.isEmpty()) throw feature.refuse(older);
                });
    }

    private CompletableFuture<List<String>> findOlder(ClusterFeature feature, ReadLevel level) {
        return store.async().range(Member.ALL, level).thenApply(records -> {
            List<String> older = new ArrayList<>();
            for (KeyValue each : records) {
                if (Member.readFeatureLevel(each) >= feature.level()) continue;
                MemberId id = Member.idOfKey(each.key());
                if (holdsState(id)) older.add(id.toString());
            }
            return older;
        });
    }

    private boolean holdsState(MemberId other) {
        LogStatus status = log.get();
        Membership members = status.membership();
        return !other.equals(status.self())
                && members.contains(other)
                && !members.witnesses().contains(other);
    }
}

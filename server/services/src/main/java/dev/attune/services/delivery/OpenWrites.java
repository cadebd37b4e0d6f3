package dev.attune.services.delivery;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.rollouts.WriteRollouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The records of published writes whose instances have not all reported. A record is stored with its releases, under {@code
 * write/ENV/ID}, and says how to undo them. Whoever deletes it decides the outcome: normally the writer's node within moments, and
 * otherwise the leader. Thread-safe; blocks.
 */
final class OpenWrites {
    /** After this time, the leader takes a write over. */
    static final long ABANDONED_MILLIS = 12_000;

    private static final String ROOT = "write/";

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final WriteRollouts rollouts;
    // When the leader first saw each record. Only its task uses this.
    private Map<Bytes, Long> seenNanos = Map.of();

    OpenWrites(KeyspaceClient store, WriteRollouts rollouts) {
        this.store = store;
        this.transactions = new Transactions(store);
        this.rollouts = rollouts;
    }

    static Bytes createKey(String environment) {
        return SystemKeys.of(ROOT + environment + "/" + UUID.randomUUID());
    }

    /** The record has the format of the rollout that it can become, apart from the number. */
    static Operation put(Bytes key, RolloutPlan plan, long nowMillis) {
        return Operation.Put.of(
                key, RolloutRecordCodec.encode(RolloutRecord.created(1, plan, Phase.PENDING, nowMillis)));
    }

    /** Returns the key of an open write to one of these files, which belong to one environment. */
    static Optional<Bytes> find(StoreView view, List<Coordinate> files) {
        Set<Coordinate> wanted = Set.copyOf(files);
        return view.range(KeyRange.prefix(SystemKeys.of(ROOT + files.get(0).environment() + "/"))).stream()
                .filter(each -> decode(each).files().stream().anyMatch(move -> wanted.contains(move.file())))
                .map(KeyValue::key)
                .findFirst();
    }

    /** Makes the success of a write final. Returns false if its record was gone. */
    boolean confirm(Bytes key) {
        Compare exists =
                new Compare(KeyRange.key(key), Compare.Target.MOD_REVISION, Compare.Relation.GREATER, 0, Bytes.EMPTY);
        return store.run(new Operation.Txn(List.of(exists), List.of(Operation.Delete.of(key)), List.of()))
                .succeeded();
    }

    /** Passes a write on to a rollout. */
    Result handOver(Bytes key) {
        return replace(key, rollouts::planTakeover);
    }

    /** Undoes a write, and records it as a rollout that was rolled back. */
    Result rollBack(Bytes key, String reason) {
        return replace(key, (view, plan) -> rollouts.planRollback(view, plan, reason));
    }

    /**
     * The outcome of resolving a record.
     *
     * @param found false if somebody else had deleted it
     * @param rollout null unless it became a rollout. It does not if later writes have replaced all its releases
     */
    record Result(boolean found, @Nullable RolloutId rollout) {}

    private Result replace(Bytes key, BiFunction<StoreView, RolloutPlan, Optional<WriteRollouts.Start>> planner) {
        return transactions.run(view -> {
            KeyValue stored = view.get(key).orElse(null);
            if (stored == null) return new Result(false, null);
            Optional<WriteRollouts.Start> start = planner.apply(view, decode(stored));
            List<Compare> conditions = new ArrayList<>(List.of(Compare.modRevisionIs(key, stored.modRevision())));
            List<Operation> writes = new ArrayList<>(List.of(Operation.Delete.of(key)));
            start.ifPresent(each -> {
                conditions.addAll(each.part().compares());
                writes.addAll(each.part().writes());
            });
            // A reached list limit must not prevent a write from being resolved.
            if (!store.runWithoutListLimit(new Operation.Txn(conditions, writes, List.of()))
                    .succeeded()) throw view.outdated();
            return new Result(true, start.map(WriteRollouts.Start::id).orElse(null));
        });
    }

    /** Hands over the writes whose nodes have not finished them. The leader calls this every second. */
    void adoptAbandoned() {
        long now = System.nanoTime();
        Map<Bytes, Long> present = new HashMap<>();
        Operation.Range keys =
                Operation.Range.of(KeyRange.prefix(SystemKeys.of(ROOT))).withView(Operation.View.KEYS_ONLY);
        for (KeyValue each : store.found(keys, ReadLevel.STALE).keyValues())
            present.put(each.key(), seenNanos.getOrDefault(each.key(), now));
        seenNanos = present;
        present.forEach((key, since) -> {
            if (now - since > TimeUnit.MILLISECONDS.toNanos(ABANDONED_MILLIS)) handOver(key);
        });
    }

    private static RolloutPlan decode(KeyValue stored) {
        return RolloutRecordCodec.decodeRecord(stored.value()).plan();
    }
}

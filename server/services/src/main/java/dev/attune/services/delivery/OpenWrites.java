package dev.attune.services.delivery;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.rollout.write.WriteVerdict;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.rollouts.WriteEnding;
import dev.attune.services.files.outcomes.WriteResults;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The published writes whose instances have not all reported. Such a write locks the pointers of its files, and has a record under {@code
 * write/ENV/NUMBER} that says how to undo it. Only the writer's node confirms it or rolls it back. Anybody can hand it over to a rollout.
 * Thread-safe; blocks.
 */
public final class OpenWrites {
    // After this time, the writer's node has probably failed.
    private static final long ABANDONED_MILLIS = WriteTimeouts.RESPONSE_MILLIS + 2_000;
    private static final long WATCH_MILLIS = 5_000;
    private static final String ROOT = "write/";

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final WriteEnding endings;
    // When the leader first saw each record. Only its task uses this.
    private Map<Bytes, Long> seenNanos = Map.of();

    OpenWrites(KeyspaceClient store, WriteEnding endings) {
        this.store = store;
        this.transactions = new Transactions(store);
        this.endings = endings;
    }

    /** Returns the keys of an environment's open writes. Each was created at the revision of its write. */
    public static KeyRange toRange(String environment) {
        return KeyRange.prefix(SystemKeys.of(ROOT + environment + "/"));
    }

    static Bytes toKey(String environment, long number) {
        return SystemKeys.of(ROOT + environment + "/" + number);
    }

    /** Returns the key of the open write that has locked one of the plan's files. */
    static Optional<Bytes> findHolder(ReleaseGate.AdmittedPlan plan) {
        return plan.listLocks().stream()
                .filter(RolloutLock::isOfWrite)
                .findFirst()
                .map(lock -> toKey(plan.environment(), lock.rollout()));
    }

    /**
     * The two transactions of a write that goes well.
     *
     * @param opening publishes the releases, locks their files and stores the record
     * @param closing unlocks the files and deletes the record
     * @param shared the pointers that a rollout can move in between
     */
    record Steps(List<Operation> opening, List<Operation> closing, List<Bytes> shared) {}

    /** Adds the locks and the record to the operations of a write. The record has the format of the rollout that it can become. */
    static Steps planSteps(
            long number,
            RolloutPlan plan,
            List<Operation> planned,
            Function<Coordinate, Pointer> origins,
            boolean editsRule,
            long nowMillis) {
        Map<Bytes, FileMove> moves = new HashMap<>();
        for (FileMove each : plan.files()) moves.put(FileKeys.pointer(each.file()), each);
        Steps steps = new Steps(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Operation each : planned) {
            if (each instanceof Operation.Put put && moves.containsKey(put.key())) {
                FileMove move = moves.get(put.key());
                Pointer next = FilePlanner.readPlanned(put);
                RolloutLock lock;
                if (editsRule) lock = RolloutLock.ofRules(number, origins.apply(move.file()), next);
                else if (next.served().size() > 1) lock = RolloutLock.between(number, origins.apply(move.file()), next);
                else lock = RolloutLock.of(number, move.after(), move.before());
                steps.opening.add(FilePlanner.lock(put, lock));
                steps.closing.add(put);
                if (next.hold() != null) steps.shared.add(put.key());
            } else {
                steps.opening.add(each);
            }
        }
        Bytes key = toKey(plan.environment(), number);
        steps.opening.add(Operation.Put.of(
                key, RolloutRecordCodec.encode(RolloutRecord.created(number, plan, Phase.PENDING, nowMillis))));
        steps.closing.add(Operation.Delete.of(key));
        return steps;
    }

    /** Makes the success of a write final. Returns false if its record was gone. */
    boolean confirm(Bytes key, Steps steps, long openedRevision, WriteResult result) {
        List<Operation> writes = new ArrayList<>(steps.closing);
        writes.add(result.store(openedRevision));
        List<Compare> unmoved = new ArrayList<>(List.of(Compare.modRevisionIs(key, openedRevision)));
        for (Bytes each : steps.shared) unmoved.add(Compare.modRevisionIs(each, openedRevision));
        if (store.runWithoutListLimit(new Operation.Txn(unmoved, writes, List.of()))
                .succeeded()) return true;
        return !steps.shared.isEmpty()
                && replace(key, (view, write) -> {
                    Transition.Part unlock = endings.planUnlock(view, write);
                    return new Transition.Part(
                            unlock.compares(),
                            Stream.concat(unlock.writes().stream(), Stream.of(result.store(openedRevision)))
                                    .toList());
                });
    }

    /** Passes a write on to a rollout, unless it has ended. */
    void handOver(Bytes key) {
        replace(key, (view, write) -> endings.planStart(view, write, Optional.empty()));
    }

    /** Passes a write on to a rollout, which needs only the confirmations that this verdict lacks. */
    void handOver(Bytes key, WriteVerdict verdict) {
        replace(key, (view, write) -> endings.planStart(view, verdict.narrow(write), Optional.empty()));
    }

    /** Undoes a write, unless it was handed over, and records it as a rollout that was rolled back. */
    void rollBack(Bytes key, String reason) {
        replace(key, (view, write) -> endings.planStart(view, write, Optional.of(reason)));
    }

    private boolean replace(Bytes key, BiFunction<StoreView, RolloutRecord, Transition.Part> planner) {
        return transactions.run(view -> {
            KeyValue stored = view.get(key).orElse(null);
            if (stored == null) return false;
            Transition.Part part = planner.apply(view, RolloutRecordCodec.decodeRecord(stored.value()));
            List<Compare> conditions = new ArrayList<>(part.compares());
            conditions.add(Compare.modRevisionIs(key, stored.modRevision()));
            List<Operation> writes = new ArrayList<>(part.writes());
            writes.add(Operation.Delete.of(key));
            writes.addAll(WriteResults.planTakeover(part.writes(), stored.createRevision()));
            // A reached list limit must not prevent a write from being resolved.
            if (!store.runWithoutListLimit(new Operation.Txn(conditions, writes, List.of()))
                    .succeeded()) throw view.outdated();
            return true;
        });
    }

    /** Returns the rollout that has taken over a write whose record is gone, whoever resolved it; 0 if the write has ended. */
    long findSuccessor(Coordinate file, long number, long openedRevision) {
        CompletableFuture<Optional<Long>> next = new CompletableFuture<>();
        Set<Long> earlier = ConcurrentHashMap.newKeySet();
        WatchSpec moves = WatchSpec.of(KeyRange.key(FileKeys.pointer(file)), openedRevision);
        Keyspace.Watch watch = store.watch(moves, message -> {
            if (!(message instanceof WatchEvents found) || next.isDone()) return true;
            List<Long> locks = Pointer.decode(found.events().get(0).keyValue()).locks().stream()
                    .map(RolloutLock::rollout)
                    .toList();
            if (locks.contains(number)) earlier.addAll(locks);
            else
                next.complete(Optional.of(locks.stream()
                        .filter(each -> !earlier.contains(each))
                        .findFirst()
                        .orElse(0L)));
            return true;
        });
        try (watch) {
            return Futures.await(next.completeOnTimeout(Optional.empty(), WATCH_MILLIS, TimeUnit.MILLISECONDS))
                    .orElseThrow(() -> new AttuneException(ErrorCode.UNAVAILABLE, "this node is behind"));
        }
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
}

package dev.attune.services.delivery.rollouts;

import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.Target;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.WatchSpec;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Waits for a rollout on any node, by a watch of its record. Thread-safe; blocks. */
final class RolloutWatcher {
    private final KeyspaceClient store;

    RolloutWatcher(KeyspaceClient store) {
        this.store = store;
    }

    /**
     * The state of a rollout at one revision.
     *
     * @param record null if the rollout has ended and was deleted
     */
    record Observation(@Nullable RolloutRecord record, long revision) {}

    /** Returns the first state that meets a condition or has ended, or the last state when the time is over. */
    Observation await(RolloutId id, Predicate<Phase> condition, long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        Observation seen = read(id, ReadLevel.LINEARIZABLE);
        while (seen.record != null && !seen.record.phase().isEnd() && !condition.test(seen.record.phase())) {
            long leftNanos = end - System.nanoTime();
            if (leftNanos <= 0) break;
            Futures.await(watchNextChange(id, seen.revision, leftNanos));
            seen = read(id, ReadLevel.atLeast(seen.revision));
        }
        return seen;
    }

    /**
     * Completes when a rollout's record changes after a revision, or may have changed, or when the time is over. Does not block. The result
     * can complete on the thread that serves all watches, so continue on another one.
     */
    CompletableFuture<Boolean> watchNextChange(RolloutId id, long revision, long nanos) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        WatchSpec changes = new WatchSpec(toRange(id), revision + 1, false, true, true, false, 0);
        Keyspace.Watch watch = store.watch(changes, message -> {
            changed.complete(true);
            return true;
        });
        return changed.completeOnTimeout(false, nanos, TimeUnit.NANOSECONDS)
                .whenComplete((done, failure) -> watch.close());
    }

    /** Returns the targets; nothing if the rollout was deleted meanwhile. */
    SortedMap<InstanceRef, Target> readTargets(RolloutId id, Observation seen) {
        SortedMap<InstanceRef, Target> targets = new TreeMap<>();
        for (KeyValue each :
                store.range(RolloutKeys.instances(id.environment(), id.number()), ReadLevel.atLeast(seen.revision)))
            if (RolloutKeys.parse(each.key()).orElse(null) instanceof RolloutKeys.Address.OfInstance target)
                targets.put(target.instance(), Target.decode(each));
        return targets;
    }

    private Observation read(RolloutId id, ReadLevel level) {
        KeyspaceClient.Found found = store.found(Operation.Range.of(toRange(id)), level);
        return new Observation(
                found.keyValues().isEmpty()
                        ? null
                        : RolloutRecordCodec.decodeRecord(
                                found.keyValues().get(0).value()),
                found.revision());
    }

    private static KeyRange toRange(RolloutId id) {
        return KeyRange.key(RolloutKeys.record(id.environment(), id.number()));
    }
}

package dev.attune.facades.etcd;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The queue of a lock or an election, compatible with etcd's own clients. Each waiter has a key below the name that
 * ends with its lease id, and the oldest key holds the lock. Thread-safe.
 */
final class LockQueue {
    private static final int FRAGMENT_BYTES = 1 << 20;

    private final KeyService keys;
    private final Principal caller;
    private final KeyRange all;
    private final Bytes prefix;
    // The current wait, which leave() completes.
    private volatile CompletableFuture<Void> waiting = new CompletableFuture<>();
    private volatile boolean left;

    LockQueue(KeyService keys, Principal caller, Bytes name) {
        if (name.isEmpty()) throw RequestMapper.invalid("name is not provided");
        this.keys = keys;
        this.caller = caller;
        this.prefix = name.concat(Bytes.utf8("/"));
        this.all = KeyRange.prefix(prefix);
    }

    /** Returns the queue key for a lease. */
    Bytes keyFor(long lease) {
        return prefix.concat(Bytes.utf8(Long.toString(lease, 16)));
    }

    /** Joins the queue, or updates the value if the lease is in it. Completes with the revision at which the lease joined. */
    CompletableFuture<Long> join(long lease, Bytes value) {
        Bytes key = keyFor(lease);
        Operation read = Operation.Range.of(KeyRange.key(key));
        Operation join = new Operation.Txn(
                List.of(Compare.valueIs(key, value)),
                List.of(read),
                List.of(read, Operation.Put.of(key, value).withLease(lease)));
        return keys.write(caller, null, join).thenApply(done -> {
            OperationResult.Txn txn = KvCalls.result(done, OperationResult.Txn.class);
            return found((OperationResult.Range) txn.results().get(0))
                    .map(KeyValue::createRevision)
                    .orElse(done.revision());
        });
    }

    private static Optional<KeyValue> found(OperationResult.Range range) {
        return range.keyValues().stream().findFirst();
    }

    /** Completes when no key that was created before this revision is left in the queue. */
    CompletableFuture<Void> await(long joined) {
        Operation.Range before = new Operation.Range(
                all,
                1,
                0,
                new Operation.Sort(Operation.Sort.Target.CREATE_REVISION, Operation.Sort.Order.DESCENDING),
                Operation.View.KEYS_ONLY,
                new Operation.Filter(0, 0, 0, joined - 1));
        return keys.read(caller, before, ReadLevel.LINEARIZABLE).thenCompose(done -> {
            Optional<KeyValue> last = found(KvCalls.result(done, OperationResult.Range.class));
            if (last.isEmpty() || left) return CompletableFuture.completedFuture(null);
            return change(KeyRange.key(last.get().key()), done.revision() + 1, Event::isDelete)
                    .thenCompose(gone -> await(joined));
        });
    }

    /** Reads the oldest key, which holds the lock as of the result's revision. */
    CompletableFuture<CommandResult> first() {
        Operation.Range oldest = new Operation.Range(
                all,
                1,
                0,
                new Operation.Sort(Operation.Sort.Target.CREATE_REVISION, Operation.Sort.Order.ASCENDING),
                Operation.View.FULL,
                Operation.Filter.NONE);
        return keys.read(caller, oldest, ReadLevel.LINEARIZABLE);
    }

    /** Completes at the first change of the queue from this revision on, or when {@link #leave} is called. */
    CompletableFuture<Void> change(long from) {
        return change(all, from, any -> true);
    }

    private CompletableFuture<Void> change(KeyRange range, long from, Predicate<Event> wanted) {
        CompletableFuture<Void> changed = new CompletableFuture<>();
        waiting = changed;
        if (left) changed.complete(null);
        Keyspace.Watch watch = keys.watch(caller, new WatchSpec(range, from, false, true, true, true, FRAGMENT_BYTES))
                .apply(message -> {
                    if (message instanceof WatchEvents events
                            && events.events().stream().anyMatch(wanted)) changed.complete(null);
                    else if (message instanceof WatchMessage.Cancelled cancelled)
                        changed.completeExceptionally(new AttuneException(cancelled.code(), cancelled.message()));
                    return true;
                });
        return changed.whenComplete((done, failure) -> watch.close());
    }

    /** Ends all waiting. */
    void leave() {
        left = true;
        waiting.complete(null);
    }

    boolean hasLeft() {
        return left;
    }
}

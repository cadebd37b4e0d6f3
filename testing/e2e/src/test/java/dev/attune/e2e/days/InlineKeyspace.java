package dev.attune.e2e.days;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.Lease;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The real store on the calling thread. Watchers get their messages when a call has left the store, so that they can write. */
final class InlineKeyspace implements Keyspace, LeaseTracker {
    private final StoreKeyspace store = StoreKeyspace.onCallingThreads();
    private final Queue<Runnable> deliveries = new ArrayDeque<>();
    private boolean isDelivering;

    long revision() {
        return store.revision();
    }

    @Override
    public CompletableFuture<CommandResult> write(Command command) {
        CompletableFuture<CommandResult> result = store.write(command);
        deliver();
        return result;
    }

    @Override
    public CompletableFuture<CommandResult> read(Operation operation, ReadLevel level) {
        return store.read(operation, level);
    }

    @Override
    public CompletableFuture<List<Long>> lastChanges(List<KeyRange> ranges, long revision) {
        return store.lastChanges(ranges, revision);
    }

    @Override
    public Watch watch(WatchSpec spec, WatchSink sink) {
        Watch watch = store.watch(
                spec,
                message -> deliveries.add(() -> {
                    if (!sink.offer(message)) throw new IllegalStateException("A watcher is full.");
                }));
        deliver();
        return new Watch() {
            @Override
            public void resume() {}

            @Override
            public void requestProgress() {
                watch.requestProgress();
                deliver();
            }

            @Override
            public void close() {
                watch.close();
            }
        };
    }

    private void deliver() {
        if (isDelivering) return;
        isDelivering = true;
        while (!deliveries.isEmpty()) deliveries.remove().run();
        isDelivering = false;
    }

    /** Leases never expire. */
    @Override
    public CompletableFuture<Long> keepAlive(long leaseId) {
        return CompletableFuture.completedFuture(TTL_MILLIS_MIN);
    }

    @Override
    public CompletableFuture<Lease> lease(long leaseId) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void readKeys(long leaseId, Consumer<Collection<Bytes>> reader) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<List<Long>> leases() {
        throw new UnsupportedOperationException();
    }
}

package dev.attune.services.base.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.InMemoryRevisionStore;
import dev.attune.store.ResultMeter;
import dev.attune.store.Store;
import dev.attune.store.WatchHub;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The real store and watch hub in memory, owned by one thread, without a log: a keyspace of one for tests. */
public final class StoreKeyspace implements Keyspace, AutoCloseable {

    private final ExecutorService owner = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "store-keyspace");
        thread.setDaemon(true);
        return thread;
    });
    private final Store store = Store.open(new InMemoryRevisionStore());
    private final WatchHub hub = new WatchHub(store);
    private final AtomicInteger watches = new AtomicInteger();
    private volatile boolean majorityLost;
    private volatile boolean full;
    private long index;
    private Executor executor = owner;

    /** Returns a keyspace that works on its callers' threads, one at a time. It is faster, but does not suit watches. */
    public static StoreKeyspace onCallingThreads() {
        StoreKeyspace keyspace = new StoreKeyspace();
        keyspace.executor = task -> {
            synchronized (keyspace.store) {
                task.run();
            }
        };
        return keyspace;
    }

    /** Whether linearizable reads and writes fail from now on. */
    public void majorityLost(boolean lost) {
        majorityLost = lost;
    }

    /** Has every change of keys refused for want of room from now on. */
    public void fill() {
        full = true;
    }

    /** How many watches are open. */
    public int watchCount() {
        return watches.get();
    }

    public long revision() {
        return own(store::revision).join();
    }

    @Override
    public CompletableFuture<CommandResult> write(Command command) {
        return own(() -> {
            checkMajority();
            if (full && command instanceof Command.Mutate) throw new AttuneException(ErrorCode.NO_SPACE, "full");
            CommandResult result = store.apply(++index, command);
            store.commit();
            step();
            ErrorCode error = result.error();
            if (error != null) throw new AttuneException(error, result.message());
            return result;
        });
    }

    @Override
    public CompletableFuture<CommandResult> read(Operation operation, ReadLevel level) {
        return own(() -> {
            if (level.linearizable()) checkMajority();
            return store.read(operation);
        });
    }

    @Override
    public CompletableFuture<List<Long>> lastChanges(List<KeyRange> ranges, long revision) {
        return own(() ->
                ranges.stream().map(range -> store.lastChange(range, revision)).toList());
    }

    @Override
    public CompletableFuture<Long> measure(List<KeyRange> ranges) {
        return own(() -> {
            ResultMeter size = ResultMeter.upTo(Long.MAX_VALUE);
            ranges.forEach(each -> store.measure(Operation.Range.of(each), size));
            return size.bytes();
        });
    }

    @Override
    public Watch watch(WatchSpec spec, WatchSink sink) {
        watches.incrementAndGet();
        CompletableFuture<Long> id = own(() -> hub.open(spec, sink));
        own(this::step);
        return new Watch() {
            @Override
            public void resume() {
                own(() -> {
                    hub.resume(id.join());
                    return step();
                });
            }

            @Override
            public void requestProgress() {
                own(() -> {
                    hub.requestProgress(id.join());
                    return step();
                });
            }

            @Override
            public void close() {
                watches.decrementAndGet();
                own(() -> {
                    hub.cancel(id.join());
                    return 0;
                });
            }
        };
    }

    private int step() {
        int turns = 0;
        while (hub.advance()) turns++;
        return turns;
    }

    private void checkMajority() {
        if (majorityLost) throw new AttuneException(ErrorCode.UNAVAILABLE, "no majority");
    }

    private <T> CompletableFuture<T> own(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, executor);
    }

    @Override
    public void close() {
        owner.shutdownNow();
    }
}

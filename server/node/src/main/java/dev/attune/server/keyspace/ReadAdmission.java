package dev.attune.server.keyspace;

import dev.attune.http.RequestMemory;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.server.state.NodeThreads;
import dev.attune.server.state.StateHost;
import dev.attune.services.base.concurrent.InlineReads;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.store.CommandResult;
import dev.attune.store.ResultMeter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Runs reads within the memory budget. A read is admitted or refused by the sizes in the key index, before it waits for
 * anything. A large result is read and encoded as {@link LargeWork}. Thread-safe.
 */
final class ReadAdmission {

    // A page is this fraction of the largest read, so that two pages fit in the pool as JSON.
    private static final int PAGE_DIVISOR = 4;
    private static final int MODEST_DIVISOR = 8;

    // How long a refusal waits for the newest state, before the local state decides.
    private static final long CATCH_UP_MILLIS = 200;

    private final StateHost host;
    private final MemoryBudget memory;

    private final Executor readers;

    ReadAdmission(StateHost host, MemoryBudget memory, Executor readers) {
        this.readers = readers;
        this.host = host;
        this.memory = memory;
    }

    /** Reads for a service. A range without a limit fails with {@code TOO_LARGE} if its values could exhaust the heap. */
    CompletableFuture<CommandResult> read(Operation operation) {
        if (!NodeThreads.servesSmallRequests()) return CompletableFuture.completedFuture(readWhole(operation));
        ResultMeter size = ResultMeter.loadingUpTo(LargeWork.BYTES);
        CommandResult small = host.inspect(store -> store.read(operation, size));
        return size.exceeded()
                ? CompletableFuture.supplyAsync(() -> readWhole(operation), LargeWork::execute)
                : CompletableFuture.completedFuture(small);
    }

    /** Reads on the calling thread. A large result is announced before it is loaded, so that a waiting request does not hold it. */
    CommandResult readBlocking(Operation operation) {
        ResultMeter loaded = ResultMeter.loadingUpTo(InlineReads.isActive() ? InlineReads.BYTES_MAX : LargeWork.BYTES);
        CommandResult small = host.inspect(store -> store.read(operation, loaded));
        if (loaded.exceeded()) InlineReads.requireWorker();
        long bytes = loaded.exceeded()
                ? host.inspect(store -> store.measure(operation, ResultMeter.upTo(Long.MAX_VALUE)))
                        .bytes()
                : loaded.bytes();
        RequestMemory.announce(bytes * MemoryBudget.READ_WEIGHT);
        return loaded.exceeded() ? readWhole(operation) : small;
    }

    private CommandResult readWhole(Operation operation) {
        if (operation instanceof Operation.Range range
                && range.limit() == 0
                && range.view() != Operation.View.KEYS_ONLY
                && !isPointRead(range)) {
            ResultMeter size = ResultMeter.upTo(ListLimit.readableBytes());
            if (host.inspect(store -> store.measure(operation, size)).exceeded())
                throw ListLimit.tooLarge(range.range());
        }
        return host.read(operation);
    }

    /** Completes when a barrier does, or when a refusal can wait no longer for it. */
    static CompletableFuture<Boolean> awaitBriefly(CompletableFuture<?> barrier) {
        return barrier.thenApply(done -> true).completeOnTimeout(false, CATCH_UP_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Reads for a caller. The result is counted from its admission until the caller has encoded it.
     *
     * @param readable completes when this node's state is new enough, on a thread that may read
     */
    CompletableFuture<CommandResult> readLimited(
            Operation operation, boolean paged, CompletableFuture<Boolean> readable) {
        LimitedRead read = new LimitedRead(operation, paged);
        // A timer would cost more than a point read.
        CompletableFuture<?> ready = isPointRead(operation)
                ? readable
                : awaitBriefly(readable)
                        .thenCompose(current -> current
                                ? readable
                                : CompletableFuture.runAsync(read::admit, readers)
                                        .thenCompose(admitted -> readable));
        ready.thenCompose(done -> read.run()).whenComplete((done, failure) -> {
            read.held.close();
            if (failure != null) read.result.completeExceptionally(failure);
        });
        return read.result;
    }

    /** Returns whether the operation reads one key, alone or with its attributes: the keys that continue it with a zero byte. */
    static boolean isPointRead(Operation operation) {
        if (!(operation instanceof Operation.Range read)) return false;
        Bytes start = read.range().start();
        Bytes end = read.range().end();
        return read.range().isSingleKey()
                || (end.size() == start.size() + 1 && end.at(start.size()) == 1 && end.startsWith(start));
    }

    /** One read of a caller. Used by one thread at a time. */
    private final class LimitedRead {
        private final Operation operation;
        private final boolean paged;
        private final long limit;
        private final Reservation held = memory.responses().reservation();
        private final CompletableFuture<CommandResult> result = new CompletableFuture<>();
        private long weightedBytes;

        LimitedRead(Operation operation, boolean paged) {
            this.operation = operation;
            this.paged = paged;
            this.limit = memory.readBytesMax() / (paged ? PAGE_DIVISOR : 1);
        }

        void admit() {
            ResultMeter size = host.inspect(store -> store.measure(operation, new ResultMeter(limit, paged)));
            if (size.exceeded() && !paged) throw tooLarge(limit);
            weightedBytes = size.bytes() * (paged ? MemoryBudget.JSON_WEIGHT : MemoryBudget.READ_WEIGHT);
            // Few reads are encoded at once, so the copies of a modest result count only while they exist.
            boolean modest = weightedBytes <= memory.responses().limit() / MODEST_DIVISOR;
            if (!held.tryResize(modest ? size.bytes() : weightedBytes))
                throw memory.responses().refusal();
        }

        CompletableFuture<Void> run() {
            ResultMeter size = ResultMeter.loadingUpTo(LargeWork.BYTES);
            CommandResult small = host.inspect(store -> store.read(operation, size));
            if (size.exceeded())
                return CompletableFuture.runAsync(this::admit, readers)
                        .thenRunAsync(this::readLarge, LargeWork::execute);
            // One session can request thousands of small results.
            if (!held.tryResize(size.bytes())) throw memory.responses().refusal();
            result.complete(small);
            return CompletableFuture.completedFuture(null);
        }

        private void readLarge() {
            CommandResult read = host.inspect(store -> {
                // The keys may have grown while the read waited.
                admit();
                held.resize(weightedBytes);
                return store.read(operation, new ResultMeter(limit, paged));
            });
            held.encode(() -> result.complete(read));
        }
    }

    private AttuneException tooLarge(long limit) {
        memory.responses().countRefusal();
        return new AttuneException(
                ErrorCode.TOO_LARGE,
                Keyspace.RESPONSE_TOO_LARGE + "more than " + limit
                        + " bytes, this node's limit for one read (derived from ATTUNE_HEAP). Read the keys in pages with a limit, or without their values.");
    }
}

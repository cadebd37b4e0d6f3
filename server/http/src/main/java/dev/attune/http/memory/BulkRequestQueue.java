package dev.attune.http.memory;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits how many bulk requests run at once. A bulk request, such as a comparison of two environments, collects a result from many files.
 * The result has a size limit, but its size is not known in advance. Thread-safe; never blocks.
 */
public final class BulkRequestQueue {
    private static final long BUDGET_BYTES_PER_REQUEST = 200L << 20;

    private final LongSupplier budgetBytes;
    // Guarded by this.
    private final Queue<Turn> waiting = new ArrayDeque<>();
    private int running;

    private record Turn(CompletableFuture<Void> start, long sinceNanos) {}

    BulkRequestQueue(LongSupplier budgetBytes) {
        this.budgetBytes = budgetBytes;
    }

    /** Starts the work on the executor when it is its turn. Fails with {@code OVERLOADED} if others have waited for more than a second. */
    public <T> CompletableFuture<T> run(Executor executor, Supplier<CompletableFuture<T>> work) {
        return enter().thenComposeAsync(
                        turn -> CompletableFuture.completedFuture(work)
                                .thenCompose(Supplier::get)
                                .whenComplete((done, failure) -> leave()),
                        executor);
    }

    private synchronized CompletableFuture<Void> enter() {
        long runningMax = Math.max(1, budgetBytes.getAsLong() / BUDGET_BYTES_PER_REQUEST);
        if (running < runningMax) {
            running++;
            return CompletableFuture.completedFuture(null);
        }
        Turn oldest = waiting.peek();
        if (oldest != null && System.nanoTime() - oldest.sinceNanos > TimeUnit.SECONDS.toNanos(1))
            return CompletableFuture.failedFuture(new AttuneException(
                    ErrorCode.OVERLOADED,
                    "This node is busy with requests that read many files (limit: " + runningMax
                            + " at a time, derived from ATTUNE_HEAP)."));
        Turn turn = new Turn(new CompletableFuture<>(), System.nanoTime());
        waiting.add(turn);
        return turn.start;
    }

    private synchronized void leave() {
        Turn next = waiting.poll();
        if (next == null) running--;
        else next.start.complete(null);
    }
}

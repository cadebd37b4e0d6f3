package dev.attune.services.base.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Runs calls in order, and completes their futures in batches, so that the next stage is woken once for a batch. It never waits for
 * further calls: a batch ends when it is full or no call is queued. Thread-safe.
 */
public final class BatchingExecutor {

    private final Executor ordered;
    private final int batchSizeMax;
    private final AtomicInteger queued = new AtomicInteger();
    // Used only by the tasks of the ordered executor.
    private final List<Runnable> completions = new ArrayList<>();

    public BatchingExecutor(OrderedExecutor ordered, int batchSizeMax) {
        this.ordered = ordered;
        this.batchSizeMax = batchSizeMax;
    }

    /** Returns the outcome of a call at the end of its batch. A call must not wait for the future of an earlier one. */
    public <T> CompletableFuture<T> submit(Supplier<T> call) {
        CompletableFuture<CompletableFuture<T>> released = new CompletableFuture<>();
        queued.incrementAndGet();
        ordered.execute(() -> {
            CompletableFuture<T> outcome = CompletableFuture.supplyAsync(call, Runnable::run);
            completions.add(() -> released.complete(outcome));
            if (queued.decrementAndGet() > 0 && completions.size() < batchSizeMax) return;
            completions.forEach(Runnable::run);
            completions.clear();
        });
        return released.thenCompose(outcome -> outcome);
    }
}

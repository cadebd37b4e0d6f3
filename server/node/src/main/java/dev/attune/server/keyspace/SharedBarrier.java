package dev.attune.server.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches read barriers. At most one is in progress, and readers that arrive meanwhile share the next, because only a
 * barrier that starts after a read covers it (G2, G3). No timer is used to form batches.
 */
final class SharedBarrier {
    static final long TIMEOUT_MILLIS = 5_000;

    private final Supplier<CompletableFuture<Long>> rounds;
    private final Executor waiters;
    private final long timeoutMillis;
    private final Object guard = new Object();
    private @Nullable CompletableFuture<Void> next;
    private boolean running;

    /** @param waiters runs the readers that have passed, one task per batch */
    SharedBarrier(Supplier<CompletableFuture<Long>> rounds, Executor waiters, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.waiters = waiters;
        this.rounds = rounds;
    }

    /**
     * Completes when a local read is linearizable, or fails after the timeout. The result is already complete if the
     * log needs no round trip.
     */
    CompletableFuture<Void> pass() {
        synchronized (guard) {
            if (running) {
                if (next == null || next.isDone()) next = createBatch();
                return next.exceptionally(SharedBarrier::unavailable);
            }
            running = true;
        }
        CompletableFuture<Long> round = rounds.get();
        if (round.isDone()) {
            startNext();
            return round.handle((index, failure) -> failure == null ? null : unavailable(failure));
        }
        CompletableFuture<Void> batch = createBatch();
        releaseAfter(round, batch);
        return batch.exceptionally(SharedBarrier::unavailable);
    }

    private CompletableFuture<Void> createBatch() {
        return new CompletableFuture<Void>().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    private static Void unavailable(Throwable failure) {
        throw ReplicatedKeyspace.unwrap(failure) instanceof AttuneException known
                ? known
                : new AttuneException(ErrorCode.UNAVAILABLE, "No majority confirmed the read in time.", failure);
    }

    private void startNext() {
        for (CompletableFuture<Void> batch = takeNext(); batch != null; batch = takeNext()) {
            CompletableFuture<Long> round = rounds.get();
            if (!round.isDone()) {
                releaseAfter(round, batch);
                return;
            }
            release(round, batch);
        }
    }

    /** Returns the waiting batch, or null if nobody waits. */
    private @Nullable CompletableFuture<Void> takeNext() {
        synchronized (guard) {
            CompletableFuture<Void> batch = next;
            next = null;
            running = batch != null;
            return batch;
        }
    }

    private void releaseAfter(CompletableFuture<Long> round, CompletableFuture<Void> batch) {
        // The next round starts first: it need not wait until this one's readers have read.
        release(round.whenComplete((index, failure) -> startNext()), batch);
    }

    private void release(CompletableFuture<Long> round, CompletableFuture<Void> batch) {
        round.whenComplete((index, failure) -> {
            if (failure == null) waiters.execute(() -> batch.complete(null));
            else batch.completeExceptionally(failure);
        });
    }
}

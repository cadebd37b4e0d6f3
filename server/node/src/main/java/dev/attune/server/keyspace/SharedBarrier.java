package dev.attune.server.keyspace;

import dev.attune.consensus.ReplicatedLog;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Read barriers shared by everyone who waits: at most one is under way, and whoever comes meanwhile shares the next,
 * because only a barrier that starts after a read began covers it (G2, G3). The batch is whatever arrived while the
 * last one ran, never a timer.
 */
final class SharedBarrier {
    static final long TIMEOUT_MILLIS = 5_000;

    private final ReplicatedLog log;
    private final Executor waiters;
    private final long timeoutMillis;
    private final Object guard = new Object();
    private @Nullable CompletableFuture<Void> next;
    private boolean running;

    /** @param waiters runs those who have passed, a batch in one task */
    SharedBarrier(ReplicatedLog log, Executor waiters, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.waiters = waiters;
        this.log = log;
    }

    /** Completes once a local read is linearizable, or fails in time. */
    CompletableFuture<Void> pass() {
        CompletableFuture<Void> waiter;
        synchronized (guard) {
            if (next == null || next.isDone())
                next = new CompletableFuture<Void>().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
            waiter = next.exceptionally(SharedBarrier::unavailable);
            if (running) return waiter;
            running = true;
        }
        start();
        return waiter;
    }

    private static Void unavailable(Throwable failure) {
        throw ReplicatedKeyspace.unwrap(failure) instanceof AttuneException known
                ? known
                : new AttuneException(ErrorCode.UNAVAILABLE, "No majority confirmed the read in time.", failure);
    }

    private void start() {
        CompletableFuture<Void> batch;
        synchronized (guard) {
            if (next == null) {
                running = false;
                return;
            }
            batch = next;
            next = null;
        }
        log.readBarrier().whenComplete((index, failure) -> {
            // The next round starts first: it need not wait until this one's readers have read.
            start();
            if (failure == null) waiters.execute(() -> batch.complete(null));
            else batch.completeExceptionally(failure);
        });
    }
}

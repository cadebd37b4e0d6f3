package dev.attune.services.delivery.votes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One timeout for many short waits, nearly all of which end before it. A timeout for each wait would wake the timer's thread twice: when
 * it is set, and when it is cancelled. Nothing is scheduled while nobody waits. Thread-safe.
 */
final class SharedTick {
    private final long periodMillis;
    private volatile CompletableFuture<Boolean> next = CompletableFuture.completedFuture(true);

    SharedTick(long periodMillis) {
        this.periodMillis = periodMillis;
    }

    /** Completes with the event, or at the next tick, which is at most one period away. */
    CompletableFuture<Object> limit(CompletableFuture<?> event) {
        CompletableFuture<Boolean> tick = next;
        if (tick.isDone()) {
            // If two threads get here, each has a tick of its own.
            tick = new CompletableFuture<Boolean>().completeOnTimeout(true, periodMillis, TimeUnit.MILLISECONDS);
            next = tick;
        }
        return CompletableFuture.anyOf(event, tick);
    }
}

package dev.attune.autopilot.prometheus;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time that Prometheus may take for some consecutive queries. It runs only between a request and its response, so that a busy node does not
 * mistake itself for a slow Prometheus. A query goes on when it is exceeded. Thread-safe.
 */
public final class ResponseBudget {
    private final AtomicLong remainingNanos;
    private final Runnable onExceeded;

    /** @param onExceeded must not block, and may run more than once */
    public ResponseBudget(Duration total, Runnable onExceeded) {
        this.remainingNanos = new AtomicLong(total.toNanos());
        this.onExceeded = onExceeded;
    }

    /** Counts the time until the response to a request that has just been sent, and returns that response. */
    <T> CompletableFuture<T> count(CompletableFuture<T> response) {
        long sentNanos = System.nanoTime();
        var unused = response.handle((result, failure) -> true)
                .completeOnTimeout(false, remainingNanos.get(), TimeUnit.NANOSECONDS)
                .thenAccept(isInTime -> {
                    if (!isInTime) onExceeded.run();
                });
        return response.whenComplete((result, failure) -> remainingNanos.addAndGet(sentNanos - System.nanoTime()));
    }
}

package dev.attune.client.config;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Cancels dry runs once they have delayed a real vote or update for half a second in total. The subscriptions of a client share one
 * limiter, because they share the listener thread. Thread-safe.
 */
final class DryRunLimiter {
    private static final long DELAY_NANOS_MAX = 500_000_000;

    private final LongSupplier nanoTime;
    // For each waiting task, the time that all dry runs had taken when it was queued.
    private final Queue<Long> waiting = new PriorityQueue<>();
    private long finishedNanos;
    private long startNanos;
    private @Nullable Thread runner;
    private boolean cancelled;

    DryRunLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns a task that counts as waiting from now until it starts. */
    synchronized Runnable prioritize(Runnable task) {
        long queued = sumDryRunNanos();
        waiting.add(queued);
        return () -> {
            synchronized (this) {
                waiting.remove(queued);
            }
            task.run();
        };
    }

    synchronized void start() {
        startNanos = nanoTime.getAsLong();
        runner = Thread.currentThread();
        cancelled = false;
    }

    /** Returns whether the calling thread is in a dry run that must stop. */
    synchronized boolean shouldStop() {
        if (!Thread.currentThread().equals(runner)) return false;
        Long oldest = waiting.peek();
        cancelled = oldest != null && sumDryRunNanos() - oldest >= DELAY_NANOS_MAX;
        return cancelled;
    }

    /** Ends a dry run. Returns false if it was told to stop, so that its result may be incomplete. */
    synchronized boolean finish() {
        finishedNanos = sumDryRunNanos();
        runner = null;
        return !cancelled;
    }

    private long sumDryRunNanos() {
        return finishedNanos + (runner != null ? nanoTime.getAsLong() - startNanos : 0);
    }
}

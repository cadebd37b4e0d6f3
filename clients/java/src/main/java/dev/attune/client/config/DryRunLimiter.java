package dev.attune.client.config;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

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
    private boolean running;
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
        running = true;
        cancelled = false;
    }

    /** Returns whether the running dry run must stop. */
    synchronized boolean shouldStop() {
        Long oldest = waiting.peek();
        cancelled = running && oldest != null && sumDryRunNanos() - oldest >= DELAY_NANOS_MAX;
        return cancelled;
    }

    /** Ends a dry run. Returns false if it was told to stop, so that its result may be incomplete. */
    synchronized boolean finish() {
        finishedNanos = sumDryRunNanos();
        running = false;
        return !cancelled;
    }

    private long sumDryRunNanos() {
        return finishedNanos + (running ? nanoTime.getAsLong() - startNanos : 0);
    }
}

package dev.attune.http.memory;

import dev.attune.model.Bytes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the checks of count limits that precede {@link LargeWork}. Thread-safe; never blocks. */
public final class CountChecks {
    /** How long a request that may still be refused waits at one step. */
    public static final long DECISION_MILLIS = 150;

    // Fewer separators than the limit for keys in a file.
    private static final int SPARSE_SEPARATORS = 49_999;
    private static final long COUNT_MILLIS = 200;
    // A later refusal would not be quick, and the count is probably almost done.
    private static final int SLOW_CHECKS = 3;
    private static final String BUSY = "This node is too busy to count keys and lines (limit: " + DECISION_MILLIS
            + " ms to start, " + COUNT_MILLIS + " ms to finish).";
    private static final AtomicInteger COUNTS = new AtomicInteger();
    private static final Executor COUNTER = Executors.newSingleThreadExecutor(work -> {
        Thread thread = new Thread(work, "attune-count-checks");
        thread.setDaemon(true);
        return thread;
    });

    private CountChecks() {}

    /** Returns whether a content is large, and has so many lines, commas or tags that it may exceed the limit for keys. */
    public static boolean isDense(Bytes content) {
        if (content.size() <= LargeWork.BYTES) return false;
        int separators = 0;
        for (byte each : content.unsafeArray())
            if ((each == '\n' || each == ',' || each == '<') && ++separators > SPARSE_SEPARATORS) return true;
        return false;
    }

    /**
     * Counts the keys or lines of a large content on a separate thread, so that a refusal does not wait for the queue. Fails with
     * {@code OVERLOADED} if other counts keep it from starting within {@link #DECISION_MILLIS}, or if it is slow while
     * other large work is waiting or arriving.
     */
    public static CompletableFuture<Void> run(Runnable check) {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<Void> counted = started.thenAccept(inTime -> {
                    if (!inTime) throw new ImmediateRefusalException(BUSY);
                    try {
                        check.run();
                    } finally {
                        COUNTS.decrementAndGet();
                    }
                })
                .copy();
        if (COUNTS.getAndIncrement() > 0) started.completeOnTimeout(false, DECISION_MILLIS, TimeUnit.MILLISECONDS);
        COUNTER.execute(() -> {
            if (!started.complete(true)) COUNTS.decrementAndGet();
        });
        refuseIfSlow(counted, LargeWork.countTasks(), 1);
        return ReadAccount.propagate(counted);
    }

    private static void refuseIfSlow(CompletableFuture<Void> counted, long earlierTasks, int check) {
        CompletableFuture.delayedExecutor(COUNT_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (LargeWork.hasWaitingWork() || (check > 1 && LargeWork.countTasks() > earlierTasks))
                        counted.completeExceptionally(new ImmediateRefusalException(BUSY));
                    else if (check < SLOW_CHECKS && !counted.isDone()) refuseIfSlow(counted, earlierTasks, check + 1);
                });
    }
}

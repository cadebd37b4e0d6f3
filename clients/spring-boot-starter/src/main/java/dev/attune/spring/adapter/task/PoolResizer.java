package dev.attune.spring.adapter.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Makes a busy pool follow a lower core size. The JDK ends a thread above that size only when it is idle, but one above the maximum after its
 * current task. So the maximum is lowered too, until the surplus threads have ended. Thread-safe.
 */
final class PoolResizer {
    private static final long POLL_MILLIS = 100;

    private final ThreadPoolExecutor pool;
    // The maximum that returns when the surplus threads have ended; 0 if the pool has its own.
    private int suspendedMax;

    PoolResizer(ThreadPoolExecutor pool) {
        this.pool = pool;
    }

    /** Returns the configured maximum. */
    synchronized int maxSize() {
        return suspendedMax > 0 ? suspendedMax : pool.getMaximumPoolSize();
    }

    /** Runs a change of the pool's core or maximum size. */
    synchronized void resize(Runnable change) {
        restoreMax();
        change.run();
        // With a bounded queue, the threads above the core size keep tasks from being rejected.
        if (hasBoundedQueue() || !hasSurplus()) return;
        suspendedMax = pool.getMaximumPoolSize();
        pool.setMaximumPoolSize(targetSize());
        restoreMaxWhenShrunk();
    }

    /** Returns whether threads above the core size go on as long as tasks are waiting. */
    boolean keepsSurplus() {
        return hasBoundedQueue()
                && hasSurplus()
                && maxSize() > targetSize()
                && !pool.getQueue().isEmpty();
    }

    private synchronized void restoreMaxWhenShrunk() {
        if (suspendedMax > 0 && hasSurplus() && !pool.isShutdown())
            CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::restoreMaxWhenShrunk);
        else restoreMax();
    }

    private void restoreMax() {
        if (suspendedMax > pool.getMaximumPoolSize()) pool.setMaximumPoolSize(suspendedMax);
        suspendedMax = 0;
    }

    private boolean hasBoundedQueue() {
        return pool.getQueue().remainingCapacity() < Integer.MAX_VALUE / 2;
    }

    private boolean hasSurplus() {
        return pool.getPoolSize() > targetSize();
    }

    private int targetSize() {
        return Math.max(1, pool.getCorePoolSize());
    }
}

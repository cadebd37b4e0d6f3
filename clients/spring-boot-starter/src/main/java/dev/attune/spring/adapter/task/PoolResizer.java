package dev.attune.spring.adapter.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes a busy pool follow a lower core size. The JDK ends a thread above that size only when it is idle, but one above the maximum after its
 * current task. So the maximum is lowered too, until the surplus threads have ended or a bounded queue overflows. Thread-safe.
 */
final class PoolResizer {
    private static final long POLL_MILLIS = 100;

    private final ThreadPoolExecutor pool;
    // Null while the pool has its own settings.
    private @Nullable Suspended suspended;

    private record Suspended(int maxSize, RejectedExecutionHandler handler) {}

    PoolResizer(ThreadPoolExecutor pool) {
        this.pool = pool;
    }

    /** Returns the configured maximum. */
    synchronized int maxSize() {
        return suspended == null ? pool.getMaximumPoolSize() : suspended.maxSize();
    }

    /** Runs a change of the pool's core or maximum size. */
    synchronized void resize(Runnable change) {
        int before = suspended == null ? pool.getCorePoolSize() : Integer.MAX_VALUE;
        restore();
        change.run();
        if (pool.getCorePoolSize() >= before || !hasSurplus() || isQueueFull()) return;
        suspended = new Suspended(pool.getMaximumPoolSize(), pool.getRejectedExecutionHandler());
        // The lower maximum must reject no task that the configured one would accept.
        pool.setRejectedExecutionHandler((task, executor) -> {
            restore();
            executor.execute(task);
        });
        pool.setMaximumPoolSize(targetSize());
        restoreWhenShrunk();
    }

    /** Returns whether threads above the core size go on, because a full queue needs them. */
    boolean keepsSurplus() {
        return isQueueFull()
                && hasSurplus()
                && maxSize() > targetSize()
                && !pool.getQueue().isEmpty();
    }

    private synchronized void restoreWhenShrunk() {
        if (suspended != null && hasSurplus() && !pool.isShutdown())
            CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::restoreWhenShrunk);
        else restore();
    }

    private synchronized void restore() {
        if (suspended == null) return;
        if (suspended.maxSize() > pool.getMaximumPoolSize()) pool.setMaximumPoolSize(suspended.maxSize());
        pool.setRejectedExecutionHandler(suspended.handler());
        suspended = null;
    }

    private boolean isQueueFull() {
        return pool.getQueue().remainingCapacity() == 0;
    }

    private boolean hasSurplus() {
        return pool.getPoolSize() > targetSize();
    }

    private int targetSize() {
        return Math.max(1, pool.getCorePoolSize());
    }
}

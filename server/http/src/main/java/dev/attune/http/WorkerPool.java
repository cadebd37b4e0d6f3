package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.vertx.core.Context;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Runs code that blocks, each task on a virtual thread of its own. A limited number of tasks work at a time, which bounds their memory, and
 * the others wait in order. A task that {@linkplain #park parks} for a long wait does not count, so writes that wait for instances delay no
 * other request. Thread-safe.
 */
public final class WorkerPool implements Executor, AutoCloseable {
    /** The number of requests that a listener serves at once. Most of them are waiting for their commit. */
    public static final int REQUEST_THREADS = 128;

    private static final int QUEUED_MAX = 4_096;

    private final int workingMax;
    private final ThreadFactory threads;
    private final Places places;
    // The tasks that work, or wait for a place.
    private final AtomicInteger active = new AtomicInteger();
    private volatile boolean closed;

    public WorkerPool(String name, int workingMax) {
        this.workingMax = workingMax;
        this.places = new Places(workingMax);
        this.threads = Thread.ofVirtual()
                .name(name)
                .inheritInheritableThreadLocals(false)
                .factory();
    }

    /** Returns whether the caller runs on an event loop, which must not block. */
    public static boolean isEventLoop() {
        return Context.isOnEventLoopThread();
    }

    /** Runs a long wait, and lets another task work meanwhile. The task keeps its memory, so the caller must limit the number of such waits. */
    public static <T> T park(Supplier<T> wait) {
        WorkerPool pool = CallContext.current().workers;
        if (pool == null) return wait.get();
        pool.leave();
        try {
            return CallContext.run(parked -> parked.workers = null, wait);
        } finally {
            pool.active.incrementAndGet();
            pool.places.takeAtOnce();
        }
    }

    /** Fails with {@code OVERLOADED} if too many tasks wait. Call it before the first task of a request, whose later tasks are always accepted. */
    public void requireRoom() {
        if (countQueued() >= QUEUED_MAX)
            throw new AttuneException(
                    ErrorCode.OVERLOADED, "Too many requests are waiting on this node (limit: " + QUEUED_MAX + ").");
    }

    @Override
    public void execute(Runnable task) {
        if (closed) throw new RejectedExecutionException("The workers have stopped.");
        active.incrementAndGet();
        threads.newThread(() -> work(task)).start();
    }

    /** Returns the number of running tasks that are not parked. */
    public int countWorking() {
        return workingMax - places.availablePermits();
    }

    /** Returns the number of tasks that wait for their start. */
    public int countQueued() {
        return Math.max(0, active.get() - countWorking());
    }

    /** Lets the accepted tasks finish. An interrupt would close the files that they read. */
    @Override
    public void close() {
        closed = true;
    }

    private void work(Runnable task) {
        places.acquireUninterruptibly();
        try {
            CallContext.run(call -> call.workers = this, () -> {
                task.run();
                return true;
            });
        } finally {
            leave();
        }
    }

    private void leave() {
        active.decrementAndGet();
        places.release();
    }

    @SuppressWarnings("serial") // It is never serialized.
    private static final class Places extends Semaphore {
        Places(int count) {
            super(count, true);
        }

        /** A task that has waited does not queue again, so resumed tasks can exceed the limit for a moment. */
        void takeAtOnce() {
            reducePermits(1);
        }
    }
}

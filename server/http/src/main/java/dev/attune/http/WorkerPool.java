package dev.attune.http;

import dev.attune.http.memory.RequestThread;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Threads for code that blocks. A limited number of tasks work at a time, and the others are queued. A task that {@linkplain #park parks}
 * for a long wait does not count, so writes that wait for instances delay no other request. Thread-safe.
 */
public final class WorkerPool implements Executor, AutoCloseable {
    /** The number of requests that a listener serves at once. Most of them are waiting for their commit. */
    public static final int REQUEST_THREADS = 128;

    private static final int QUEUED_MAX = 4_096;
    private static final long IDLE_SECONDS = 60;

    private final int workingMax;
    private final ThreadPoolExecutor threads;
    // Both are guarded by this.
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private int working;

    public WorkerPool(String name, int workingMax) {
        this.workingMax = workingMax;
        AtomicInteger count = new AtomicInteger();
        threads = new ThreadPoolExecutor(
                1, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Worker(task, name + "-" + count.incrementAndGet(), this);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    /** Returns whether the caller runs on an event loop, which must not block. */
    public static boolean isEventLoop() {
        return Context.isOnEventLoopThread();
    }

    /** Runs a long wait, and lets another task work meanwhile. The thread stays occupied, so the caller must limit the number of such waits. */
    public static <T> T park(Supplier<T> wait) {
        if (!(Thread.currentThread() instanceof Worker worker) || worker.parked) return wait.get();
        worker.parked = true;
        try {
            Runnable next = worker.pool.takeNext();
            if (next != null) worker.pool.start(next);
            return wait.get();
        } finally {
            worker.parked = false;
            worker.pool.resume();
        }
    }

    /** Fails with {@code OVERLOADED} if the queue is full. Call it before the first task of a request, whose later tasks are always accepted. */
    public void requireRoom() {
        if (countQueued() >= QUEUED_MAX)
            throw new AttuneException(
                    ErrorCode.OVERLOADED, "Too many requests are waiting on this node (limit: " + QUEUED_MAX + ").");
    }

    @Override
    public void execute(Runnable task) {
        if (threads.isShutdown()) throw new RejectedExecutionException("The workers have stopped.");
        synchronized (this) {
            if (working >= workingMax) {
                queued.add(task);
                return;
            }
            working++;
        }
        start(task);
    }

    /** Returns the number of running tasks that are not parked. */
    public synchronized int countWorking() {
        return working;
    }

    /** Returns the number of tasks that wait for a worker. */
    public synchronized int countQueued() {
        return queued.size();
    }

    /** Lets running tasks finish. An interrupt would close the files that they read. */
    @Override
    public void close() {
        threads.shutdown();
    }

    private void start(Runnable first) {
        threads.execute(() -> {
            for (Runnable task = first; task != null; task = takeNext()) run(task);
        });
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }

    /** Passes the caller's place on to a queued task, or gives it up and returns null. Resumed tasks can exceed the limit for a moment. */
    private synchronized @Nullable Runnable takeNext() {
        Runnable next = working > workingMax ? null : queued.poll();
        if (next == null) working--;
        return next;
    }

    private synchronized void resume() {
        working++;
    }

    private static final class Worker extends RequestThread {
        private final WorkerPool pool;
        private boolean parked;

        Worker(Runnable work, String name, WorkerPool pool) {
            super(work, name);
            this.pool = pool;
        }
    }
}

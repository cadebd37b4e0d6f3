package dev.attune.http.memory;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The threads on which asynchronous code reads, parses and encodes large contents: raw keys, subscriptions and exported metrics. Such work
 * briefly takes many times the size of its input, so the heap decides how much of it runs at once. It never waits for a {@linkplain
 * PermitQueue permit}, so a heavy request may wait for it. Like the heap, the threads are shared by the whole process.
 */
public final class LargeWork {
    /** An input of more than this is large. */
    public static final int BYTES = 128 << 10;

    private static final long HEAP_BYTES_PER_THREAD = 240L << 20;
    private static final long IDLE_SECONDS = 10;
    private static final ThreadPoolExecutor THREADS = createThreads();
    // Waiting work that runs one task at a time.
    private static final Queue<Queued> EXCLUSIVE = new ConcurrentLinkedQueue<>();
    private static final AtomicInteger EXCLUSIVE_COUNT = new AtomicInteger();

    private LargeWork() {}

    /** Queues work, which should hold no large input while it waits. */
    public static void execute(Runnable work) {
        THREADS.execute(new Queued(work, System.nanoTime()));
    }

    /** Queues work that takes so much memory that only one such task may run at a time. */
    public static void executeExclusively(Runnable work) {
        EXCLUSIVE.add(new Queued(work, System.nanoTime()));
        if (EXCLUSIVE_COUNT.getAndIncrement() == 0) execute(LargeWork::runExclusive);
    }

    /** Returns whether the caller runs on one of these threads. */
    public static boolean isCurrentThread() {
        return Thread.currentThread() instanceof LargeWorkThread;
    }

    /** Returns whether the caller runs in a task of {@link #executeExclusively}. */
    public static boolean isExclusive() {
        return Thread.currentThread() instanceof LargeWorkThread thread && thread.exclusive;
    }

    private static void runExclusive() {
        LargeWorkThread thread = (LargeWorkThread) Thread.currentThread();
        thread.exclusive = true;
        try {
            EXCLUSIVE.remove().run();
        } finally {
            thread.exclusive = false;
            if (EXCLUSIVE_COUNT.decrementAndGet() > 0) execute(LargeWork::runExclusive);
        }
    }

    /** Returns whether work has been waiting for more than a second. */
    public static boolean isBacklogged() {
        return isOverdue(THREADS.getQueue().peek()) || isOverdue(EXCLUSIVE.peek());
    }

    private static boolean isOverdue(@Nullable Runnable oldest) {
        return oldest instanceof Queued queued && System.nanoTime() - queued.sinceNanos > TimeUnit.SECONDS.toNanos(1);
    }

    /** Returns the error for a large request that arrives during a backlog. */
    public static AttuneException refusal() {
        return new AttuneException(
                ErrorCode.OVERLOADED,
                "This node is busy with large contents (limit: a backlog of 1 second, for more than " + BYTES
                        + " bytes).");
    }

    private record Queued(Runnable work, long sinceNanos) implements Runnable {
        @Override
        public void run() {
            work.run();
        }
    }

    /** Returns the executor for an input of this size. Large work continues on its thread, so that its input waits in no queue. */
    public static Executor executorFor(long bytes, Executor usual) {
        return work -> {
            if (isCurrentThread()) work.run();
            else if (bytes > BYTES) execute(work);
            else usual.execute(work);
        };
    }

    private static ThreadPoolExecutor createThreads() {
        Runtime jvm = Runtime.getRuntime();
        // One core stays free for small requests and refusals.
        int count = (int) Math.max(1, Math.min(jvm.availableProcessors() - 1, jvm.maxMemory() / HEAP_BYTES_PER_THREAD));
        var threads = new ThreadPoolExecutor(
                count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), LargeWorkThread::new);
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private static final class LargeWorkThread extends Thread {
        private boolean exclusive;

        LargeWorkThread(Runnable work) {
            super(work, "attune-large-work");
            setDaemon(true);
        }
    }
}

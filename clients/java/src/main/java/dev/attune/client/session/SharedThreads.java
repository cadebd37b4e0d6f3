package dev.attune.client.session;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs tasks on as few threads as possible, because waking a thread costs more than most listeners do. While tasks are
 * queued behind a running task, a standby thread takes over if no task has started for a millisecond. Thread-safe.
 */
final class SharedThreads implements Executor {
    /** The instance that all clients in this process share. Its idle threads exit automatically. */
    static final SharedThreads OF_PROCESS = new SharedThreads(Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(null, work, "attune-listeners", 0, false);
        thread.setDaemon(true);
        return thread;
    }));

    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Executor threads;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean called = new AtomicBoolean();
    private final AtomicInteger working = new AtomicInteger();
    private final AtomicLong begun = new AtomicLong();

    /** @param threads must start each task immediately */
    SharedThreads(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        try {
            callAnother();
        } catch (RuntimeException | Error e) {
            // A task that is refused must not run later.
            if (waiting.remove(task)) throw e;
        }
    }

    private void callAnother() {
        if (!called.compareAndSet(false, true)) return;
        try {
            threads.execute(this::work);
        } catch (RuntimeException | Error e) {
            // No thread could be started. The next task tries again.
            called.set(false);
            throw e;
        }
    }

    private void work() {
        for (long seen = -1; working.get() > 0 && !waiting.isEmpty() && seen != begun.get(); ) {
            seen = begun.get();
            LockSupport.parkNanos(this, PATIENCE_NANOS);
        }
        working.incrementAndGet();
        called.set(false);
        try {
            for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
                begun.incrementAndGet();
                try {
                    if (!waiting.isEmpty()) callAnother();
                } finally {
                    task.run();
                }
            }
        } finally {
            working.decrementAndGet();
        }
    }
}

package dev.attune.http.memory;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A semaphore whose waiters need no thread. Reads and writes wait in separate queues and take turns, so that a rollback does not wait
 * for a backlog of searches. Thread-safe.
 */
public final class PermitQueue {
    /** Shorter than the idle timeout of a connection, so that the client gets the refusal. */
    static final int WAIT_SECONDS = 60;

    // Half of the places of the workers stay free for light requests.
    private static final int BLOCKED_THREADS_MAX = 64;

    private final LongSupplier permits;
    private final AtomicInteger blockedThreads = new AtomicInteger();

    // Guarded by this.
    private final Queue<CompletableFuture<Boolean>> reads = new ArrayDeque<>();
    private final Queue<CompletableFuture<Boolean>> writes = new ArrayDeque<>();
    private int taken;
    private boolean readIsNext;

    PermitQueue(LongSupplier permits) {
        this.permits = permits;
    }

    /**
     * Returns a future that completes with true when the caller has a permit, or with false after the timeout. The caller may complete it
     * with false to stop waiting, and must pass it to {@link #release} exactly once.
     */
    public CompletableFuture<Boolean> acquire(boolean readOnly) {
        CompletableFuture<Boolean> permit = new CompletableFuture<>();
        synchronized (this) {
            (readOnly ? reads : writes).add(permit);
        }
        grant();
        return permit.completeOnTimeout(false, WAIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Blocks until a permit is granted or denied. If too many threads are blocked, it is denied at once, unless it is essential. */
    public boolean await(CompletableFuture<Boolean> permit, boolean essential) {
        if (blockedThreads.incrementAndGet() > BLOCKED_THREADS_MAX && !essential) permit.complete(false);
        boolean granted = permit.join();
        blockedThreads.decrementAndGet();
        return granted;
    }

    /** Returns a permit, or leaves the queue. */
    public void release(CompletableFuture<Boolean> permit) {
        permit.complete(false);
        synchronized (this) {
            if (permit.join()) taken--;
            else for (var queue : List.of(reads, writes)) queue.removeIf(CompletableFuture::isDone);
        }
        grant();
    }

    public long size() {
        return permits.getAsLong();
    }

    synchronized int countWaiting() {
        return reads.size() + writes.size();
    }

    // Outside the lock, because completing a permit runs the code of its request.
    private void grant() {
        for (CompletableFuture<Boolean> next = takeNext(); next != null; next = takeNext())
            if (!next.complete(true)) returnUnused();
    }

    private synchronized void returnUnused() {
        taken--;
    }

    private synchronized @Nullable CompletableFuture<Boolean> takeNext() {
        if (taken >= size() || countWaiting() == 0) return null;
        boolean read = writes.isEmpty() || (readIsNext && !reads.isEmpty());
        readIsNext = !read;
        taken++;
        return (read ? reads : writes).remove();
    }
}

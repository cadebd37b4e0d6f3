package dev.attune.services.notify.delivery;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Starts delivery attempts in their order of arrival, within a fixed part of a memory pool. An attempt that exceeds the part runs alone. The
 * part is available even if the pool is full, so that slow clients cannot stop notifications. Thread-safe.
 */
final class AttemptLimiter {
    private static final int SHARE_DIVISOR = 16;

    private final MemoryPool share;
    // Only the first attempt in this queue waits for memory.
    private final Semaphore arrivals = new Semaphore(1, true);
    private final Semaphore ended = new Semaphore(0);
    private final AtomicLong runningBytes = new AtomicLong();

    AttemptLimiter(MemoryPool share) {
        this.share = share;
    }

    /** Waits until there is memory for an attempt, and runs it. */
    long run(long bytes, LongSupplier attempt) {
        arrivals.acquireUninterruptibly();
        ended.drainPermits();
        while (runningBytes.get() > 0 && runningBytes.get() + bytes > share.limit() / SHARE_DIVISOR)
            ended.acquireUninterruptibly();
        runningBytes.addAndGet(bytes);
        arrivals.release();
        try (Reservation held = share.reservation()) {
            held.resize(bytes);
            return attempt.getAsLong();
        } finally {
            runningBytes.addAndGet(-bytes);
            ended.release();
        }
    }
}

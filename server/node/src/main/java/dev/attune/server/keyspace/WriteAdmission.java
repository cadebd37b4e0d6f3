package dev.attune.server.keyspace;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Limits the number and size of writes in progress. A write above the limit is refused before it has any effect, so the
 * caller may retry it.
 */
final class WriteAdmission {
    private final int countMax;
    private final MemoryPool memory;
    private final AtomicInteger count = new AtomicInteger();

    private final AtomicLong refused = new AtomicLong();

    WriteAdmission(int countMax, MemoryPool memory) {
        this.countMax = countMax;
        this.memory = memory;
    }

    <T> CompletableFuture<T> run(long size, Supplier<CompletableFuture<T>> work) {
        int running = count.incrementAndGet();
        Reservation held = memory.reservation();
        if (running > countMax || !held.tryResize(size)) {
            release(held);
            refused.incrementAndGet();
            return CompletableFuture.failedFuture(
                    running <= countMax
                            ? memory.refusal()
                            : new AttuneException(
                                    ErrorCode.OVERLOADED,
                                    "Too many writes are in progress at this node (limit: " + countMax + ")."));
        }
        CompletableFuture<T> done;
        try {
            done = work.get();
        } catch (RuntimeException e) {
            release(held);
            throw e;
        }
        return done.whenComplete((result, failure) -> release(held));
    }

    int count() {
        return count.get();
    }

    long refused() {
        return refused.get();
    }

    private void release(Reservation held) {
        count.decrementAndGet();
        held.close();
    }
}

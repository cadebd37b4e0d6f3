package dev.attune.services.base.concurrent;

import dev.attune.http.RequestMemory;
import dev.attune.http.WorkerPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The writes of this node that wait for instances or for each other. They occupy no worker, and their number is limited. Thread-safe. */
public final class WaitingWrites {
    private static final int ORDINARY_MAX = 256;
    // The rest is for urgent writes, and for those that have already been published.
    private static final int ALL_MAX = 512;

    private final AtomicInteger waiting = new AtomicInteger();
    private final Map<Coordinate, CompletableFuture<Boolean>> turns = new HashMap<>();

    /** Runs work that waits. Fails with {@code OVERLOADED} at once if too many writes are waiting. */
    public <T> T run(boolean urgent, Supplier<T> work) {
        try {
            if (waiting.incrementAndGet() > (urgent ? ALL_MAX : ORDINARY_MAX))
                throw new AttuneException(
                        ErrorCode.OVERLOADED,
                        "Too many writes are waiting for instances on this node (limit: " + ORDINARY_MAX + ").");
            RequestMemory.releaseBeforeWait();
            return WorkerPool.park(work);
        } finally {
            waiting.decrementAndGet();
        }
    }

    public int count() {
        return waiting.get();
    }

    /**
     * Claims files for a write until {@code done} completes, so that this node's writers of a file do not all request
     * votes and then conflict. If another write has one of the files, claims nothing and returns a future that
     * completes with that write.
     */
    public synchronized Optional<CompletableFuture<Boolean>> claim(
            List<Coordinate> files, CompletableFuture<Boolean> done) {
        for (Coordinate each : files) {
            CompletableFuture<Boolean> other = turns.get(each);
            if (other != null && !other.isDone()) return Optional.of(other.copy());
        }
        files.forEach(each -> turns.put(each, done));
        var unused = done.thenRun(() -> release(files, done));
        return Optional.empty();
    }

    private synchronized void release(List<Coordinate> files, CompletableFuture<Boolean> done) {
        files.forEach(each -> turns.remove(each, done));
    }
}

package dev.attune.http.memory;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many bulk requests run at once. A bulk request, such as a comparison of two environments, reads much stored data.
 * What it retains has a size limit, but its size is not known in advance, so each turn reserves a fixed amount.
 * Thread-safe; never blocks.
 */
final class BulkRequestQueue {
    private static final long TURN_BYTES = 100L << 20;
    // A burst arrives before any request is overdue. After a moment, those that are still far back are refused.
    private static final int BURST_PLACES = 16;
    private static final Executor AFTER_BURST =
            CompletableFuture.delayedExecutor(400, TimeUnit.MILLISECONDS, Runnable::run);

    private final MemoryShare share;
    private final Reservation held;
    // Guarded by this.
    private final Queue<Turn> waiting = new ArrayDeque<>();
    private int running;

    private record Turn(CompletableFuture<Void> start, long sinceNanos) {}

    BulkRequestQueue(MemoryShare share) {
        this.share = share;
        this.held = share.reservation();
    }

    /**
     * Returns a future that completes when it is the caller's turn. The caller must pass it to {@link #leave} exactly once.
     *
     * @param refusable whether to fail with {@code OVERLOADED} if the wait would be long
     */
    synchronized CompletableFuture<Void> enter(boolean refusable) {
        if (running < runningMax() && waiting.isEmpty()) {
            setRunning(running + 1);
            return CompletableFuture.completedFuture(null);
        }
        Turn oldest = waiting.peek();
        if (refusable && oldest != null && System.nanoTime() - oldest.sinceNanos > TimeUnit.SECONDS.toNanos(1))
            return CompletableFuture.failedFuture(refusal());
        Turn turn = new Turn(new CompletableFuture<>(), System.nanoTime());
        waiting.add(turn);
        if (refusable && waiting.size() > BURST_PLACES)
            AFTER_BURST.execute(() -> {
                if (isFarBack(turn)) turn.start.completeExceptionally(refusal());
            });
        return turn.start;
    }

    private synchronized boolean isFarBack(Turn turn) {
        return waiting.stream().skip(BURST_PLACES).anyMatch(turn::equals);
    }

    private long runningMax() {
        return Math.max(1, (share.limit() - share.used() + held.bytes()) / TURN_BYTES);
    }

    private void setRunning(int count) {
        running = count;
        held.resize(count * Math.min(TURN_BYTES, share.idleLimit()));
    }

    private AttuneException refusal() {
        share.countRefusal();
        return new AttuneException(
                ErrorCode.OVERLOADED,
                "This node is busy with requests that read much stored data (limit: " + runningMax()
                        + " at a time, derived from ATTUNE_HEAP).");
    }

    /** Ends a turn. One that has not started keeps its place, because reads that outlast their request may be waiting for it. */
    void leave(CompletableFuture<Void> turn) {
        if (!turn.isDone()) turn.whenCompleteAsync((started, failure) -> leave(turn));
        else if (turn.isCompletedExceptionally()) remove(turn);
        else startNext();
    }

    synchronized int countWaiting() {
        return waiting.size();
    }

    private void startNext() {
        endTurn();
        // Outside the lock, because completing a turn runs the code of its request.
        for (Turn next = takeNext(); next != null; next = takeNext()) if (!next.start.complete(null)) endTurn();
    }

    private synchronized void endTurn() {
        setRunning(running - 1);
    }

    private synchronized void remove(CompletableFuture<Void> turn) {
        waiting.removeIf(each -> each.start == turn);
    }

    private synchronized @Nullable Turn takeNext() {
        Turn next = running < runningMax() ? waiting.poll() : null;
        if (next != null) setRunning(running + 1);
        return next;
    }
}

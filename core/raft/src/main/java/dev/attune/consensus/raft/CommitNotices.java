package dev.attune.consensus.raft;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Sends a round of heartbeats to notify followers of the latest commit. Otherwise they, and their watches, would wait
 * for the next regular heartbeat. The next write also notifies them, so during a burst of writes the round is delayed
 * briefly, and is usually not needed. Thread-safe. No guarantee depends on it.
 */
final class CommitNotices {
    private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WAIT_MILLIS = 4;

    private final BooleanSupplier idle;
    private final Runnable round;
    private final ScheduledExecutorService timer;
    private final AtomicBoolean planned = new AtomicBoolean();
    private volatile long appliedNanos = System.nanoTime() - CLOSE_NANOS;
    private volatile boolean closeTogether;

    /**
     * @param idle whether no write is in progress
     * @param round starts a round of heartbeats; must not block
     */
    CommitNotices(BooleanSupplier idle, Runnable round, ScheduledExecutorService timer) {
        this.idle = idle;
        this.round = round;
        this.timer = timer;
    }

    void proposed() {
        closeTogether = System.nanoTime() - appliedNanos < CLOSE_NANOS;
    }

    void applied() {
        appliedNanos = System.nanoTime();
        onFollowerBehind();
    }

    /** Reports that a follower does not know the latest commit yet. */
    void onFollowerBehind() {
        if (!idle.getAsBoolean()) return;
        if (!closeTogether) round.run();
        else if (planned.compareAndSet(false, true)) plan();
    }

    private void plan() {
        try {
            timer.schedule(
                    () -> {
                        planned.set(false);
                        if (idle.getAsBoolean()) round.run();
                    },
                    WAIT_MILLIS,
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // Closed meanwhile; there is nobody to notify.
        }
    }
}

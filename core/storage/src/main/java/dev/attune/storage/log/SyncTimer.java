package dev.attune.storage.log;

import java.util.OptionalLong;
import java.util.function.LongConsumer;

/** Times the fsyncs of one log, and shows other threads the one in progress. */
public final class SyncTimer {
    private final LongConsumer onSync;
    private volatile OptionalLong startNanos = OptionalLong.empty();

    /** @param onSync receives the nanoseconds that each fsync took, on the writing thread */
    public SyncTimer(LongConsumer onSync) {
        this.onSync = onSync;
    }

    /** Returns the {@link System#nanoTime} at which the fsync in progress started; empty if there is none. */
    public OptionalLong pendingSinceNanos() {
        return startNanos;
    }

    long start() {
        long now = System.nanoTime();
        startNanos = OptionalLong.of(now);
        return now;
    }

    void stop(long started) {
        startNanos = OptionalLong.empty();
        onSync.accept(System.nanoTime() - started);
    }
}

package dev.attune.storage.snapshot;

import java.util.function.LongSupplier;

/**
 * Decides when the next snapshot is due: after a minimum number of entries or bytes, and not before the log has
 * outgrown the state. This avoids rewriting a large state after a few changes, or a state that grows with its history
 * until the next compaction.
 */
public final class SnapshotPace {
    /** The approximate overhead of a log record, in addition to its command. */
    private static final long RECORD_BYTES = 64;

    /** A state up to this size is cheap to write, so its snapshot does not wait for the log to outgrow it. */
    private static final long SMALL_BYTES = 4 << 20;

    private final long entriesMin;
    private final long bytesMin;
    private final LongSupplier stateBytes;

    public SnapshotPace(long entriesMin, long bytesMin, LongSupplier stateBytes) {
        this.stateBytes = stateBytes;
        this.entriesMin = entriesMin;
        this.bytesMin = bytesMin;
    }

    /** Returns whether a snapshot is due after this many entries and command bytes. */
    public boolean due(long entries, long bytes) {
        if (entries < entriesMin && bytes < bytesMin) return false;
        long state = stateBytes.getAsLong();
        return state <= SMALL_BYTES || bytes + entries * RECORD_BYTES >= state;
    }
}

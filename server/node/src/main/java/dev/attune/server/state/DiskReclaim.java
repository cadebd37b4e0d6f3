package dev.attune.server.state;

import dev.attune.consensus.ReplicatedLog;
import dev.attune.store.Store;

/**
 * Reclaims disk space after compaction. The state file is rewritten incrementally. After a large compaction, a new log
 * snapshot replaces the old one and the log before it.
 */
public final class DiskReclaim {
    /** The interval of {@link #poll}. */
    public static final long EVERY_SECONDS = 5;

    private static final long WORTH_BYTES_MIN = 16L << 20;

    private final StateHost host;
    private final ReplicatedLog log;
    private long seen;
    private int snapshots;

    public DiskReclaim(StateHost host, ReplicatedLog log) {
        this.host = host;
        this.log = log;
    }

    /** Called by one thread at a time. */
    public void poll() {
        long forgotten = host.inspect(Store::forgottenBytes);
        // A restored store counts from 0.
        if (forgotten < seen) seen = 0;
        host.reclaim();
        // A log snapshot writes the whole state, so it must free at least as much.
        if (forgotten - seen >= Math.max(WORTH_BYTES_MIN, host.inspect(Store::storedBytes))) {
            seen = forgotten;
            // The engines keep the log since the snapshot before the newest one.
            snapshots = 2;
        }
        if (snapshots == 0) return;
        snapshots--;
        // After a failure, the engine takes the snapshot on its own schedule.
        log.snapshot().exceptionally(failure -> 0L);
    }
}

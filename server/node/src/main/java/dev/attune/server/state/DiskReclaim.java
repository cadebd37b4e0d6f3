package dev.attune.server.state;

import dev.attune.consensus.ReplicatedLog;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.store.Store;

/**
 * Reclaims disk space after compaction. The state file is rewritten incrementally. After a large compaction, or any on a
 * full disk, a new log snapshot replaces the old one and the log before it.
 */
public final class DiskReclaim {
    /** The interval of {@link #poll}. */
    public static final long EVERY_SECONDS = 5;

    private static final long WORTH_BYTES_MIN = 16L << 20;

    private final StateHost host;
    private final ReplicatedLog log;
    private final DiskRoom room;
    private long seen;
    private int snapshots;

    public DiskReclaim(StateHost host, ReplicatedLog log, DiskRoom room) {
        this.host = host;
        this.log = log;
        this.room = room;
    }

    /** Called by one thread at a time. */
    public void poll() {
        long forgotten = host.inspect(Store::forgottenBytes);
        // A restored store counts from 0.
        if (forgotten < seen) seen = 0;
        host.reclaim();
        if (isWorthSnapshot(forgotten - seen)) {
            seen = forgotten;
            // The engines keep the log since the snapshot before the newest one.
            snapshots = 2;
        }
        if (snapshots == 0) return;
        snapshots--;
        // After a failure, the engine takes the snapshot on its own schedule.
        log.snapshot().exceptionally(failure -> 0L);
    }

    /** A log snapshot writes the whole state, so it must free at least as much. */
    private boolean isWorthSnapshot(long forgottenBytes) {
        long stored = host.inspect(Store::storedBytes);
        // The log is freed in whole segments, so even a small compaction can free more than a small state takes.
        if (forgottenBytes > 0 && stored < WORTH_BYTES_MIN && room.low()) return true;
        return forgottenBytes >= Math.max(WORTH_BYTES_MIN, stored);
    }
}

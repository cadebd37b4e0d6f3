package dev.attune.storage.log;

import dev.attune.consensus.BufferSizes;

/**
 * The sizes of a {@link FileDurableLog}.
 *
 * @param segmentBytes the size of a preallocated segment, 4 KiB..1 GiB; a larger record gets a segment of its own
 * @param reserveSegments the number of empty segments to preallocate, so that a full disk is detected before the log
 *     needs space; with 0, each segment is created on demand
 * @param bufferBytes the size of the write buffer; a full buffer is written without an fsync
 * @param cacheBytes the size limit of the cache of the newest records
 * @param payloadBytesMax the maximum size of a record's payload or a register's value
 */
public record LogOptions(
        int segmentBytes, int reserveSegments, int bufferBytes, long cacheBytes, int payloadBytesMax, SyncTimer syncs) {
    public LogOptions {
        check("segmentBytes", segmentBytes, 4 << 10, 1 << 30);
        check("reserveSegments", reserveSegments, 0, 64);
        check("bufferBytes", bufferBytes, 64, 1 << 28);
        check("cacheBytes", cacheBytes, 0, Long.MAX_VALUE);
        check("payloadBytesMax", payloadBytesMax, 1, 1 << 29);
    }

    /** Creates options without an fsync listener. */
    public LogOptions(int segmentBytes, int reserveSegments, int bufferBytes, long cacheBytes, int payloadBytesMax) {
        this(segmentBytes, reserveSegments, bufferBytes, cacheBytes, payloadBytesMax, new SyncTimer(nanos -> {}));
    }

    public LogOptions withSyncTimer(SyncTimer timer) {
        return new LogOptions(segmentBytes, reserveSegments, bufferBytes, cacheBytes, payloadBytesMax, timer);
    }

    /** 16 MiB segments with one in reserve, a 1 MiB buffer, a cache of up to 4 MiB, payloads up to 64 MiB. */
    public static LogOptions defaults() {
        return new LogOptions(16 << 20, 1, 1 << 20, BufferSizes.scaleToHeap(4 << 20), 64 << 20);
    }

    private static void check(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + min + ".." + max + ")");
        }
    }
}

package dev.attune.storage.revisions;

import java.util.Map;
import org.h2.mvstore.SingleFileStore;

/**
 * The library's file, without the fsyncs that it makes when it moves data or shrinks. Readers of the state would wait for them, for good
 * on a stalled disk. They protect nothing, because the {@link TrustFile} rejects a store that was open when the machine crashed.
 */
final class UnsyncedFileStore extends SingleFileStore {
    // A page that is larger than a segment is never cached.
    private static final int CACHE_SEGMENT_MIB = 4;

    private volatile boolean syncs;

    UnsyncedFileStore(int cacheMebibytes) {
        super(Map.ofEntries(
                Map.entry("autoCompactFillRate", 0),
                Map.entry("cacheSize", cacheMebibytes),
                Map.entry("cacheConcurrency", Integer.highestOneBit(Math.max(1, cacheMebibytes / CACHE_SEGMENT_MIB)))));
    }

    /** Runs a call of the library with all its fsyncs. */
    void runDurably(Runnable call) {
        syncs = true;
        try {
            call.run();
        } finally {
            syncs = false;
        }
    }

    @Override
    public void sync() {
        if (syncs) super.sync();
    }
}

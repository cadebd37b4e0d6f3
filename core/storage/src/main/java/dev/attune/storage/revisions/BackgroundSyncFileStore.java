package dev.attune.storage.revisions;

import dev.attune.storage.disk.LargeFileOutput;
import java.nio.ByteBuffer;
import java.util.Map;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;

/**
 * The library's file, without the fsyncs that it makes when it moves data or shrinks. Readers of the state would wait for them, for good
 * on a stalled disk. They protect nothing, because the {@link TrustFile} rejects a store that was open when the machine crashed.
 *
 * <p>Instead, a thread fsyncs the file after each few megabytes. Otherwise the kernel would write the changes of half a minute at once, and
 * the log's fsyncs would wait for that. One thread at a time may write.
 */
final class BackgroundSyncFileStore extends SingleFileStore {
    // A page that is larger than a segment is never cached.
    private static final int CACHE_SEGMENT_MIB = 4;

    private final Object syncLock = new Object();
    private volatile boolean syncs;
    private long unsyncedBytes;
    private @Nullable Thread syncer;
    private volatile @Nullable MVStoreException failure;

    BackgroundSyncFileStore(int cacheMebibytes) {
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
        if (!syncs) return;
        synchronized (syncLock) {
            throwEarlierFailure();
            super.sync();
        }
    }

    @Override
    protected void writeFully(SFChunk chunk, long position, ByteBuffer bytes) {
        throwEarlierFailure();
        unsyncedBytes += bytes.remaining();
        super.writeFully(chunk, position, bytes);
        if (syncs || unsyncedBytes < LargeFileOutput.STEP_BYTES || (syncer != null && syncer.isAlive())) return;
        unsyncedBytes = 0;
        syncer = new Thread(this::syncInBackground, "attune-state-sync");
        syncer.setDaemon(true);
        syncer.start();
    }

    private void syncInBackground() {
        synchronized (syncLock) {
            try {
                super.sync();
            } catch (MVStoreException e) {
                failure = e;
            }
        }
    }

    /** The kernel reports lost writes only once, so a later fsync would succeed. */
    private void throwEarlierFailure() {
        MVStoreException failed = failure;
        if (failed != null) throw failed;
    }
}

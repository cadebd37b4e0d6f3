package dev.attune.storage.revisions;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.disk.FileDisk;
import dev.attune.store.RevisionStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RandomAccessStore;
import org.jspecify.annotations.Nullable;

/**
 * Stores records in a copy-on-write tree in one file.
 *
 * <p>Batches accumulate in memory. After enough of them, {@link #commit} writes the changed pages to the file as one
 * new version, without an fsync. So the file holds only whole batches, and after a process crash it opens at the last
 * written version. Only {@link #sync} and {@link #close} fsync; after a machine crash in between, the store is not
 * trusted (see {@link TrustFile}).
 *
 * <p>Any method throws {@link DamagedStoreException} if it finds corruption. A reading thread must not be interrupted,
 * because that would close the file.
 */
public final class MvRevisionStore implements RevisionStore {
    private static final String FILE = "revisions.mv";
    private static final String MAP = "records";
    // Holds one entry from the beginning of a restore to its end.
    private static final String RESTORE_MAP = "restore";
    private static final String RESTORE_OPEN = "open";
    private static final int RETENTION_MILLIS = 5_000;
    private static final int PASSING_CACHE_KIB = 1 << 10;

    private static final int COMPACT_EVERY_WRITES = 16;
    private static final int COMPACT_FILL_PERCENT = 60;
    private static final int COMPACT_BYTES = 1 << 20;
    private static final int RECLAIM_FILL_PERCENT = 75;
    private static final int RECLAIM_BYTES = 2 << 20;
    private static final int RECLAIM_MOVE_BYTES = 8 << 20;
    private static final long RECLAIM_FILE_BYTES = 8 << 20;
    // A batch that writes and removes more than this is not held in memory. No batch of puts reaches it.
    private static final long BATCH_BYTES_MAX = 16 << 20;
    private static final int CHANGE_OVERHEAD_BYTES = 128;
    // The page itself, and the write buffer while it grows.
    private static final int REWRITE_COPIES = 3;
    private static final long SPILL_BYTES = 2 << 20;

    private final RevisionOptions options;
    private final DiskRoom room;
    private final Closeable lock;
    private final TrustFile trust;
    private final MVStore store;
    private final MVMap<RecordPosition, CheckedRecord> map;
    private final MVMap<String, String> restore;

    // The undo log of the open batch: the previous record at each written position, oldest first.
    private final List<Former> batch = new ArrayList<>();
    private boolean cleared;
    // The open batch cannot be undone, and the file is marked as incomplete until the commit.
    private boolean spilled;
    private long batchBytes;

    private long gatheredBytes;
    private int gatheredBatches;
    private int writes;
    private boolean closed;

    private MvRevisionStore(
            RevisionOptions options,
            DiskRoom room,
            Closeable lock,
            TrustFile trust,
            MVStore store,
            MVMap<RecordPosition, CheckedRecord> map,
            MVMap<String, String> restore) {
        this.options = options;
        this.room = room;
        this.lock = lock;
        this.trust = trust;
        this.store = store;
        this.map = map;
        this.restore = restore;
    }

    /**
     * Opens the store in {@code directory}, or creates an empty one.
     *
     * @throws DamagedStoreException if the existing store cannot be trusted
     * @throws IOException if another process has it open, or the disk fails
     */
    public static MvRevisionStore open(Path directory, RevisionOptions options) throws IOException {
        return open(directory, options, TrustFile.currentBoot());
    }

    static MvRevisionStore open(Path directory, RevisionOptions options, String boot) throws IOException {
        Files.createDirectories(directory);
        return open(directory, options, boot, DiskRoom.at(directory));
    }

    static MvRevisionStore open(Path directory, RevisionOptions options, String boot, DiskRoom room)
            throws IOException {
        FileDisk disk = new FileDisk();
        Closeable lock = disk.lock(directory);
        boolean done = false;
        try {
            TrustFile trust = new TrustFile(disk, directory, boot);
            Path file = directory.resolve(FILE);
            if (Files.exists(file) && !trust.trusted()) {
                throw new DamagedStoreException(
                        file + " was not closed; if the machine went down, data may be missing", null);
            }
            trust.markOpen();
            MvRevisionStore store = open(file, options, room, lock, trust);
            done = true;
            return store;
        } finally {
            if (!done) lock.close();
        }
    }

    private static MvRevisionStore open(
            Path file, RevisionOptions options, DiskRoom room, Closeable lock, TrustFile trust) {
        MVStore store = null;
        try {
            BackgroundSyncFileStore pages = new BackgroundSyncFileStore(options.cacheMebibytes());
            pages.open(file.toAbsolutePath().toString(), false, null);
            store = new MVStore.Builder()
                    .adoptFileStore(pages)
                    .autoCommitDisabled()
                    .autoCommitBufferSize(0)
                    .open();
            store.setVersionsToKeep(0);
            store.setRetentionTime(RETENTION_MILLIS);
            MVMap<RecordPosition, CheckedRecord> map = store.openMap(
                    MAP,
                    new MVMap.Builder<RecordPosition, CheckedRecord>()
                            .keyType(new RecordPositionType())
                            .valueType(new CheckedRecordType()));
            MVMap<String, String> restore = store.openMap(RESTORE_MAP);
            if (!restore.isEmpty())
                throw new DamagedStoreException(file + " was being restored or rewritten when its process ended", null);
            return new MvRevisionStore(options, room, lock, trust, store, map, restore);
        } catch (RuntimeException e) {
            if (store != null) store.closeImmediately();
            if (e instanceof DamagedStoreException known) throw known;
            throw new DamagedStoreException(file + " cannot be opened", e);
        }
    }

    /** Removes the store in {@code directory}, which nobody may have open. */
    public static void delete(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return;
        FileDisk disk = new FileDisk();
        Closeable held = disk.lock(directory);
        try (held) {
            disk.delete(directory.resolve(FILE));
            disk.delete(directory.resolve(TrustFile.NAME));
            disk.syncDirectory(directory);
        }
    }

    @Override
    public void put(long revision, int sub, @Nullable Bytes record) {
        RecordPosition place = new RecordPosition(revision, sub);
        int unsavedBefore = store.getUnsavedMemory();
        try {
            CheckedRecord former =
                    record == null ? map.remove(place) : map.put(place, CheckedRecord.of(revision, sub, record));
            // A removal loads and rewrites a whole page, which can hold large records.
            long rewritten = record == null ? Math.max(0, store.getUnsavedMemory() - unsavedBefore) : 0;
            gatheredBytes += rewritten;
            if (!cleared && !spilled) {
                batch.add(new Former(place, former));
                batchBytes += CHANGE_OVERHEAD_BYTES
                        + REWRITE_COPIES * rewritten
                        + (record == null ? 0 : record.size())
                        + (former == null ? 0 : former.bytes().size());
                if (batchBytes > BATCH_BYTES_MAX) spill();
            }
        } catch (MVStoreException e) {
            throw failed(e);
        }
        gatheredBytes += record == null ? 16 : 16 + record.size();
        // A restore writes the whole state, which may not fit in memory as one batch.
        if (cleared && gatheredBytes >= options.writeBytes()) writeChecked();
        else if (spilled && gatheredBytes >= SPILL_BYTES && hasRoom()) writeChecked();
    }

    /**
     * Lets a large batch, such as a compaction or the delete of many keys, go to the file in parts. After a crash before the commit the
     * file does not open, and the state is rebuilt from the snapshot and the log.
     */
    private void spill() {
        restore.put(RESTORE_OPEN, RESTORE_OPEN);
        batch.clear();
        spilled = true;
    }

    @Override
    public @Nullable Bytes get(long revision, int sub) {
        CheckedRecord record;
        try {
            record = map.get(new RecordPosition(revision, sub));
        } catch (MVStoreException e) {
            throw failed(e);
        }
        return record == null ? null : record.at(revision, sub);
    }

    @Override
    public void scan(long fromRevision, long toRevision, Visitor visitor) {
        if (fromRevision >= toRevision) return;
        // A full scan reads each page once. Caching the pages would only make the garbage collector copy them.
        boolean everything = fromRevision == 0 && toRevision == Long.MAX_VALUE;
        if (everything) store.setCacheSize(PASSING_CACHE_KIB);
        try {
            visit(map.cursor(new RecordPosition(fromRevision, Integer.MIN_VALUE)), toRevision, visitor);
        } finally {
            if (everything) store.setCacheSize(options.cacheMebibytes() << 10);
        }
    }

    /**
     * Writes to the file only when enough has accumulated, and occasionally reclaims dead space. While the disk is
     * full, the batches stay in memory: they are in the log, and a single failed write would ruin the file.
     */
    @Override
    public void commit() {
        batch.clear();
        batchBytes = 0;
        if (spilled) {
            spilled = false;
            restore.clear();
            if (hasRoom()) writeChecked();
        }
        if (cleared) {
            restore.clear();
            cleared = false;
            writeChecked();
            return;
        }
        gatheredBatches++;
        if (gatheredBytes < options.writeBytes() && gatheredBatches < options.writeBatches()) return;
        if (!hasRoom()) return;
        try {
            write();
            if (++writes % COMPACT_EVERY_WRITES == 0) store.compact(COMPACT_FILL_PERCENT, COMPACT_BYTES);
        } catch (MVStoreException e) {
            throw failed(e);
        }
    }

    @Override
    public void reclaim() {
        if (!batch.isEmpty() || cleared || spilled) throw new IllegalStateException("reclaim within a batch");
        if (!hasRoom()) return;
        try {
            write();
            if (store.compact(RECLAIM_FILL_PERCENT, RECLAIM_BYTES)) write();
            // Free space inside the file does not shrink it, so move the last chunks forward.
            if (fileBytes() > RECLAIM_FILE_BYTES
                    && store.getFillRate() < RECLAIM_FILL_PERCENT
                    && (Object) store.getFileStore() instanceof RandomAccessStore file)
                file.compactMoveChunks(RECLAIM_FILL_PERCENT, RECLAIM_MOVE_BYTES, store);
        } catch (MVStoreException e) {
            throw failed(e);
        }
    }

    /**
     * Writes all committed batches to the file and returns once they survive a power cut. Called by the owner between
     * batches.
     */
    public void sync() {
        if (!batch.isEmpty() || cleared || spilled) throw new IllegalStateException("sync within a batch");
        requireRoom();
        try {
            write();
            runDurably(store::sync);
        } catch (MVStoreException e) {
            throw failed(e);
        }
    }

    /**
     * Writes the accumulated batches first. If the disk has no space for them, fails with {@code NO_SPACE} and changes
     * nothing. Must not be called inside a batch that has spilled or began with {@link #clear}.
     */
    @Override
    public View freeze() {
        if (cleared || spilled) throw new IllegalStateException("freeze within a batch that cannot be undone");
        requireRoom();
        List<Former> later = undoBatch();
        MVStore.TxCounter usage = store.registerVersionUsage();
        try {
            long version = store.getCurrentVersion();
            write();
            return new FrozenVersion(map.openVersion(version), usage);
        } catch (RuntimeException e) {
            store.deregisterVersionUsage(usage);
            throw failed(e);
        } finally {
            redo(later);
        }
    }

    /** Marks the file as incomplete until {@link #commit}, so that parts of the batch may be written earlier. */
    @Override
    public void clear() {
        try {
            map.clear();
            restore.put(RESTORE_OPEN, RESTORE_OPEN);
        } catch (MVStoreException e) {
            throw failed(e);
        }
        batch.clear();
        cleared = true;
    }

    /** Returns the current size of the file. */
    public long fileBytes() {
        return store.getFileStore().size();
    }

    /** Discards the open batch, and fsyncs the committed ones. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        try {
            if (cleared || spilled || !hasRoom()) {
                store.closeImmediately();
            } else {
                undoBatch();
                write();
                runDurably(store::sync);
                runDurably(store::close);
                trust.markClean();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (MVStoreException e) {
            store.closeImmediately();
            throw failed(e);
        } finally {
            release();
        }
    }

    private void runDurably(Runnable call) {
        ((BackgroundSyncFileStore) (Object) store.getFileStore()).runDurably(call);
    }

    private void release() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Allows a multiple of the pending bytes, because a write also copies the pages that contain them. */
    private boolean hasRoom() {
        return room.has(4 * gatheredBytes);
    }

    private void requireRoom() {
        if (!hasRoom()) throw new AttuneException(ErrorCode.NO_SPACE, room.message());
    }

    private void writeChecked() {
        try {
            write();
        } catch (MVStoreException e) {
            throw failed(e);
        }
    }

    private void write() {
        store.commit();
        gatheredBytes = 0;
        gatheredBatches = 0;
    }

    /** Takes the open batch out of the map; returns what is needed to put it back. */
    private List<Former> undoBatch() {
        List<Former> undone = new ArrayList<>();
        for (int i = batch.size() - 1; i >= 0; i--) {
            Former former = batch.get(i);
            undone.add(new Former(former.place(), set(former.place(), former.record())));
        }
        return undone;
    }

    private void redo(List<Former> undone) {
        for (int i = undone.size() - 1; i >= 0; i--) {
            Former each = undone.get(i);
            set(each.place(), each.record());
        }
    }

    private @Nullable CheckedRecord set(RecordPosition place, @Nullable CheckedRecord record) {
        return record == null ? map.remove(place) : map.put(place, record);
    }

    private static void visit(Cursor<RecordPosition, CheckedRecord> cursor, long toRevision, Visitor visitor) {
        RecordPosition previous = null;
        try {
            while (cursor.hasNext()) {
                RecordPosition at = cursor.next();
                if (previous != null && previous.compareTo(at) >= 0) {
                    throw new DamagedStoreException("records are out of order at revision " + at.revision(), null);
                }
                previous = at;
                if (at.revision() >= toRevision) return;
                Bytes bytes = cursor.getValue().at(at.revision(), at.sub());
                if (!visitor.visit(at.revision(), at.sub(), bytes)) return;
            }
        } catch (MVStoreException e) {
            throw failed(e);
        }
    }

    private static RuntimeException failed(RuntimeException e) {
        return e instanceof DamagedStoreException ? e : new DamagedStoreException("the store failed", e);
    }

    private record Former(RecordPosition place, @Nullable CheckedRecord record) {}

    private final class FrozenVersion implements View {
        private final MVMap<RecordPosition, CheckedRecord> version;
        private final MVStore.TxCounter usage;

        FrozenVersion(MVMap<RecordPosition, CheckedRecord> version, MVStore.TxCounter usage) {
            this.version = version;
            this.usage = usage;
        }

        @Override
        public void scan(Visitor visitor) {
            visit(version.cursor(null), Long.MAX_VALUE, visitor);
        }

        @Override
        public void close() {
            store.deregisterVersionUsage(usage);
        }
    }
}

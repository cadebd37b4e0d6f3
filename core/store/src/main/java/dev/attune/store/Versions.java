package dev.attune.store;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The multi-version key space: an in-memory index over the values in the {@link RevisionStore}. Changes between two
 * calls of {@link #endRevision} share one revision. It allows one writer, and readers only while no write runs.
 */
final class Versions {
    private final RevisionStore revisions;
    private final KeyIndex index = new KeyIndex();
    private final Leases leases;
    private final RecentRevisions recent;
    private final HashSum hash;
    private long revision = 1;
    // -1 before the first compaction, as in etcd, so that compacting at 0 succeeds once.
    private long compacted = -1;
    // Changes made so far at revision + 1.
    private int changes;
    private long storedBytes;
    private long forgottenBytes;

    Versions(RevisionStore revisions, Leases leases, RecentRevisions recent, HashSum hash) {
        this.revisions = revisions;
        this.leases = leases;
        this.recent = recent;
        this.hash = hash;
    }

    long revision() {
        return revision;
    }

    long compacted() {
        return compacted;
    }

    /** Returns the revision that reads see. Inside a transaction that has written, that is the revision in progress. */
    long readRevision() {
        return changes == 0 ? revision : revision + 1;
    }

    long storedBytes() {
        return storedBytes;
    }

    long forgottenBytes() {
        return forgottenBytes;
    }

    long historyBytes() {
        return index.historyBytes();
    }

    long indexBytes() {
        return index.heapBytes();
    }

    int keyCount() {
        return index.size();
    }

    @Nullable KeyHistory history(Bytes key) {
        return index.get(key);
    }

    /** Returns the keys of {@code range} that exist in the current state, sorted by key. */
    Iterable<KeyHistory> live(KeyRange range) {
        return index.live(range);
    }

    /** Returns false if {@link #in} has no key. The range must not be a single key. */
    boolean mayHaveAny(KeyRange range, long at) {
        return index.hasAny(range, at < readRevision());
    }

    /** Returns the number of existing keys in a range, which must not be a single key. */
    long liveCount(KeyRange range) {
        return index.liveCount(range);
    }

    /**
     * Returns a sorted superset of the keys of {@code range} that existed at {@code at}. Filter it with
     * {@link #existsAt}.
     */
    Iterable<KeyHistory> in(KeyRange range, long at) {
        return at >= readRevision() ? index.live(range) : index.all(range);
    }

    /** Refuses a revision that is compacted or not yet there; 0 means the newest. */
    void requireReadable(long at) {
        if (at == 0) return;
        if (at > revision)
            throw new AttuneException(
                    ErrorCode.FUTURE_REVISION, "revision: " + at + " (expected: <= " + revision + ", the newest)");
        if (at < compacted)
            throw new AttuneException(
                    ErrorCode.COMPACTED, "revision: " + at + " (expected: >= " + compacted + ", the oldest readable)");
    }

    /** The key as of {@code at}, or null when it did not exist then. */
    @Nullable KeyValue at(KeyHistory history, long at) {
        int entry = history.find(at);
        if (entry < 0 || history.deletedAt(entry)) return null;
        return read(history.revisionAt(entry), history.subAt(entry));
    }

    /** As {@link #at}, but without the value, and without reading it where memory knows the rest. Shares the key of the index. */
    @Nullable KeyValue withoutValueAt(KeyHistory history, long at) {
        if (at < history.modRevision()) {
            KeyValue found = at(history, at);
            return found == null
                    ? null
                    : new KeyValue(
                            history.key(),
                            Bytes.EMPTY,
                            found.createRevision(),
                            found.modRevision(),
                            found.version(),
                            found.leaseId());
        }
        if (!history.live()) return null;
        return new KeyValue(
                history.key(),
                Bytes.EMPTY,
                history.createRevision(),
                history.modRevision(),
                history.version(),
                history.leaseId());
    }

    /** Returns the size of the value of an existing key. Only a value that has been replaced since is read for that. */
    int valueBytesAt(Bytes key, long at) {
        KeyHistory history = Objects.requireNonNull(index.get(key));
        return at >= history.modRevision()
                ? history.valueBytes()
                : Objects.requireNonNull(at(history, at)).value().size();
    }

    boolean existsAt(KeyHistory history, long at) {
        int entry = history.find(at);
        return entry >= 0 && !history.deletedAt(entry);
    }

    KeyValue read(long at, int sub) {
        RecentRevisions.RevisionChanges decoded = recent.get(at);
        if (decoded != null) return decoded.changes().get(sub);
        Bytes record = revisions.get(at, sub);
        if (record == null) throw SealedRecord.damaged(at, sub);
        return ChangeRecord.decode(record, at, sub);
    }

    void put(Bytes key, Bytes value, long leaseId) {
        long at = revision + 1;
        KeyHistory history = index.get(key);
        boolean live = history != null && history.live();
        long create = live && history != null ? history.createRevision() : at;
        long version = live && history != null ? history.version() + 1 : 1;
        // The lease shares the key of the index, where its memory is counted.
        Bytes indexed = history == null ? key : history.key();
        leases.move(indexed, live && history != null ? history.leaseId() : 0, leaseId);
        write(new KeyValue(indexed, value, create, at, version, leaseId));
    }

    /** Deletes an existing key. */
    void delete(KeyHistory history) {
        leases.move(history.key(), history.leaseId(), 0);
        write(KeyValue.deleted(history.key(), revision + 1));
    }

    private void write(KeyValue change) {
        long at = change.modRevision();
        int sub = changes++;
        byte[] record = ChangeRecord.encode(change, sub);
        revisions.put(at, sub, Bytes.wrap(record));
        hash.add(at, sub, record, record.length);
        storedBytes += record.length;
        index.append(
                change.key(),
                at,
                sub,
                change.createRevision(),
                change.version(),
                change.leaseId(),
                change.value().size());
        recent.add(change);
    }

    /** Makes the changes since the last call one revision; without any, nothing happens. */
    void endRevision() {
        if (changes == 0) return;
        revision++;
        changes = 0;
        recent.complete(revision);
    }

    /** Compacts the history before {@code at}. */
    void compact(long at) {
        if (at <= compacted)
            throw new AttuneException(
                    ErrorCode.COMPACTED, "revision: " + at + " (expected: > " + compacted + ", compacted already)");
        if (at > revision)
            throw new AttuneException(
                    ErrorCode.FUTURE_REVISION, "revision: " + at + " (expected: <= " + revision + ", the newest)");
        compacted = at;
        index.compact(at, this::forget);
    }

    private void forget(long at, int sub) {
        Bytes record = revisions.get(at, sub);
        if (record == null) throw SealedRecord.damaged(at, sub);
        hash.subtract(at, sub, record.unsafeArray(), record.size());
        storedBytes -= record.size();
        forgottenBytes += record.size();
        revisions.put(at, sub, null);
    }

    /** Sets the scalars at the start of a load; {@link #load} follows for every change, in order. */
    void begin(long newRevision, long newCompacted) {
        index.clear();
        recent.clear();
        revision = newRevision;
        compacted = newCompacted;
        changes = 0;
        storedBytes = 0;
    }

    /** Indexes a change found in the store; the leases must be known by now. {@link #finishLoading} follows the last. */
    void load(long at, int sub, Bytes record) {
        KeyValue change = ChangeRecord.withoutValue(record, at, sub);
        if (at > revision) throw new DamagedStateException("record at revision " + at + ": after " + revision);
        hash.add(at, sub, record.unsafeArray(), record.size());
        storedBytes += record.size();
        KeyHistory history = index.load(change.key());
        leases.move(history.key(), history.leaseId(), change.leaseId());
        history.append(
                at,
                sub,
                change.createRevision(),
                change.version(),
                change.leaseId(),
                record.size() - ChangeRecord.sizeWithoutValue(change));
    }

    void finishLoading() {
        index.finishLoading();
    }

    /** Returns whether {@link #requireReadable} accepts the revision. */
    boolean isReadable(long at) {
        return at == 0 || (at <= revision && at >= compacted);
    }

    /** Returns change number {@code sub} of a revision that is not compacted, or null after its last change. */
    @Nullable KeyValue change(long at, int sub) {
        Bytes record = revisions.get(at, sub);
        return record == null ? null : ChangeRecord.decode(record, at, sub);
    }

    /** Returns the newest revision up to {@code at} that put or deleted a key of the range, or 0 if none is retained. */
    long lastChange(KeyRange range, long at) {
        long last = 0;
        for (KeyHistory history : index.all(range)) {
            int entry = history.find(at);
            if (entry >= 0) last = Math.max(last, history.revisionAt(entry));
        }
        return last;
    }
}

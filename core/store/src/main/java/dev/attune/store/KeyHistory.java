package dev.attune.store;

import dev.attune.model.Bytes;
import java.util.Arrays;

/**
 * The positions of a key's retained changes, oldest first, and its current state without the value.
 *
 * <p>Invariant: entries ascend by (revision, sub); {@code version} is 0 exactly when the newest entry is a delete.
 */
final class KeyHistory {
    static final long NEVER = Long.MAX_VALUE;

    private static final int[] NONE = new int[0];
    // An older entry: the upper half of its revision, the lower half, its mark.
    private static final int WIDTH = 3;
    private static final int ARRAY_HEADER_BYTES = 16;

    private final Bytes key;
    private long createRevision;
    private long version;
    private long leaseId;
    private int valueBytes;
    // 0 while there is no entry.
    private long lastRevision;
    // sub << 1, plus 1 for a delete
    private int lastMark;
    // The entries before the last one. Most keys have none, so the last entry is stored in fields.
    private int[] older = NONE;
    private int olderCount;

    KeyHistory(Bytes key) {
        this.key = key;
    }

    Bytes key() {
        return key;
    }

    boolean live() {
        return version != 0;
    }

    long createRevision() {
        return createRevision;
    }

    long version() {
        return version;
    }

    long leaseId() {
        return leaseId;
    }

    long modRevision() {
        return lastRevision;
    }

    /** Returns the size of the newest value. */
    int valueBytes() {
        return valueBytes;
    }

    /** Returns the memory of the entries before the last one. */
    long olderBytes() {
        return older.length == 0 ? 0 : ARRAY_HEADER_BYTES + (long) Integer.BYTES * older.length;
    }

    private boolean isEmpty() {
        return lastRevision == 0;
    }

    int count() {
        return isEmpty() ? 0 : olderCount + 1;
    }

    long revisionAt(int entry) {
        if (entry == olderCount) return lastRevision;
        return ((long) older[entry * WIDTH] << 32) | Integer.toUnsignedLong(older[entry * WIDTH + 1]);
    }

    int subAt(int entry) {
        return markAt(entry) >>> 1;
    }

    boolean deletedAt(int entry) {
        return (markAt(entry) & 1) != 0;
    }

    private int markAt(int entry) {
        return entry == olderCount ? lastMark : older[entry * WIDTH + 2];
    }

    /** Adds a change that follows every other; a delete has version 0. */
    void append(long revision, int sub, long create, long newVersion, long lease, int size) {
        if (!isEmpty()) {
            int at = olderCount++ * WIDTH;
            if (at == older.length) older = Arrays.copyOf(older, (olderCount + olderCount / 2) * WIDTH);
            older[at] = (int) (lastRevision >>> 32);
            older[at + 1] = (int) lastRevision;
            older[at + 2] = lastMark;
        }
        valueBytes = size;
        lastRevision = revision;
        lastMark = sub << 1 | (newVersion == 0 ? 1 : 0);
        createRevision = create;
        version = newVersion;
        leaseId = lease;
    }

    /** The newest entry at or before {@code revision}, or -1. */
    int find(long revision) {
        if (isEmpty()) return -1;
        if (lastRevision <= revision) return olderCount;
        int low = 0;
        int high = olderCount - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (revisionAt(middle) <= revision) low = middle + 1;
            else high = middle - 1;
        }
        return high;
    }

    /**
     * Returns how many of the oldest entries are unreachable once {@code compacted} is the oldest readable revision:
     * all before it, except the one that gives the key's state at that revision. Every change at {@code compacted}
     * itself is retained, even a delete, because a watch may start there (W3).
     */
    int droppable(long compacted) {
        int before = find(compacted - 1);
        if (before < 0) return 0;
        boolean changedThere = before + 1 < count() && revisionAt(before + 1) == compacted;
        return changedThere || deletedAt(before) ? before + 1 : before;
    }

    /**
     * Returns the lowest compaction revision at which an entry can be {@link #droppable}. Unless it is {@link #NEVER},
     * further changes do not affect it.
     */
    long droppableFrom() {
        if (isEmpty()) return NEVER;
        if (deletedAt(0)) return revisionAt(0);
        return olderCount == 0 ? NEVER : revisionAt(1);
    }

    void dropOldest(int entries) {
        if (entries == 0) return;
        if (entries > olderCount) {
            lastRevision = 0;
            olderCount = 0;
            older = NONE;
            return;
        }
        int left = olderCount - entries;
        older = left == 0 ? NONE : Arrays.copyOfRange(older, entries * WIDTH, olderCount * WIDTH);
        olderCount = left;
    }
}

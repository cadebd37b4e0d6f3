package dev.attune.store;

import dev.attune.model.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the changes of the newest revisions up to a size limit, so that live watches and reads need not decode them
 * again. The cached revisions are contiguous and end at the newest.
 */
final class RecentRevisions {
    private static final int CHANGE_BYTES = 120;

    private final long bytesMax;
    // A ring buffer: revision first + i is at (head + i) modulo the length, which is a power of two.
    private @Nullable RevisionChanges[] ring = new RevisionChanges[64];
    private int head;
    private int count;
    private long first;
    private long bytes;
    private long runningBytes;
    private List<KeyValue> running = new ArrayList<>(1);

    RecentRevisions(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Adds a change to the revision in progress. */
    void add(KeyValue change) {
        runningBytes += CHANGE_BYTES + change.key().size() + change.value().size();
        if (runningBytes <= bytesMax) running.add(change);
    }

    /** Completes the revision in progress. Revisions must be consecutive. */
    void complete(long revision) {
        if (runningBytes > bytesMax) {
            clear();
            return;
        }
        runningBytes = 0;
        RevisionChanges changes = new RevisionChanges(revision, running);
        running = new ArrayList<>(1);
        if (count == 0) first = revision;
        if (count == ring.length) grow();
        ring[(head + count++) & (ring.length - 1)] = changes;
        bytes += changes.bytes();
        while (bytes > bytesMax) removeFirst();
    }

    /** The changes at {@code revision}, or null when they are not held. */
    @Nullable RevisionChanges get(long revision) {
        if (revision < first || revision >= first + count) return null;
        return ring[(int) (head + (revision - first)) & (ring.length - 1)];
    }

    void clear() {
        while (count > 0) removeFirst();
        runningBytes = 0;
        running = new ArrayList<>(1);
    }

    private void removeFirst() {
        RevisionChanges oldest = ring[head];
        if (oldest != null) bytes -= oldest.bytes();
        ring[head] = null;
        head = (head + 1) & (ring.length - 1);
        count--;
        first++;
    }

    private void grow() {
        @Nullable RevisionChanges[] larger = new RevisionChanges[ring.length * 2];
        for (int i = 0; i < count; i++) larger[i] = ring[(head + i) & (ring.length - 1)];
        ring = larger;
        head = 0;
    }

    private static long size(List<KeyValue> changes) {
        long size = CHANGE_BYTES;
        for (KeyValue each : changes)
            size += CHANGE_BYTES + each.key().size() + each.value().size();
        return size;
    }

    /** All changes of one revision, in order, and the memory that they take. */
    record RevisionChanges(long revision, List<KeyValue> changes, long bytes) {
        RevisionChanges(long revision, List<KeyValue> changes) {
            this(revision, changes, size(changes));
        }
    }
}

package dev.attune.store;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Indexes every key with a retained change: by hash for single keys, and sorted for ranges. Deleted keys are stored
 * separately, so that they do not slow down range reads of the current state. The index also queues the keys that have
 * superseded changes by revision, so that a compaction visits only those.
 */
final class KeyIndex {
    // The memory of a key apart from its name, with 4-byte references: its history, the name's wrappers and the index
    // entries.
    private static final int KEY_OVERHEAD_BYTES = 156;

    private final KeyTable byKey = new KeyTable();
    private final OrderedKeys live = new OrderedKeys();
    private final OrderedKeys deleted = new OrderedKeys();
    // Each key once, however often it changes.
    private final Queue<Superseded> superseded = new PriorityQueue<>();
    // The keys of a load that is in progress, in the order of their creation.
    private List<KeyHistory> loaded = new ArrayList<>();
    private long heapBytes;
    private long historyBytes;

    @Nullable KeyHistory get(Bytes key) {
        return byKey.get(key);
    }

    /** Returns the histories of the existing keys in {@code range}, sorted by key. */
    Iterable<KeyHistory> live(KeyRange range) {
        if (!range.isSingleKey()) return live.in(range);
        KeyHistory one = byKey.get(range.start());
        return one == null || !one.live() ? Collections.emptyList() : Collections.singletonList(one);
    }

    /** Returns whether there is a key in a range, which must not be a single key. */
    boolean hasAny(KeyRange range, boolean includeDeleted) {
        return live.hasAny(range) || (includeDeleted && deleted.hasAny(range));
    }

    /** Returns the number of existing keys in a range, which must not be a single key. */
    long liveCount(KeyRange range) {
        return live.count(range);
    }

    /** All histories in {@code range}, by key, those of deleted keys included. */
    Iterable<KeyHistory> all(KeyRange range) {
        if (!range.isSingleKey()) return () -> new Merged(live.in(range), deleted.in(range));
        KeyHistory one = byKey.get(range.start());
        return one == null ? Collections.emptyList() : Collections.singletonList(one);
    }

    /** Adds a change, newer than all before; a delete has version 0. */
    void append(Bytes key, long revision, int sub, long create, long version, long lease, int valueBytes) {
        KeyHistory history = byKey.get(key);
        boolean known = history != null;
        boolean lived = history != null && history.live();
        if (history == null) history = create(key);
        boolean queued = history.droppableFrom() != KeyHistory.NEVER;
        historyBytes -= history.olderBytes();
        history.append(revision, sub, create, version, lease, valueBytes);
        historyBytes += history.olderBytes();
        if (!known || lived != history.live()) {
            if (known) ordered(lived).remove(history);
            ordered(history.live()).add(history);
        }
        if (!queued && history.droppableFrom() != KeyHistory.NEVER) superseded.add(new Superseded(history));
    }

    /** Returns the history to which a load appends the stored changes of a key. {@link #finishLoading} must follow the last. */
    KeyHistory load(Bytes key) {
        KeyHistory history = byKey.get(key);
        if (history != null) return history;
        history = create(key);
        loaded.add(history);
        return history;
    }

    /** Orders the loaded keys. Most were created in ascending runs, so one sort costs much less than a search for each change. */
    void finishLoading() {
        loaded.sort(Comparator.comparing(KeyHistory::key));
        for (KeyHistory each : loaded) {
            ordered(each.live()).addLast(each);
            historyBytes += each.olderBytes();
            if (each.droppableFrom() != KeyHistory.NEVER) superseded.add(new Superseded(each));
        }
        loaded = new ArrayList<>();
    }

    private KeyHistory create(Bytes key) {
        KeyHistory history = new KeyHistory(key);
        byKey.add(history);
        heapBytes += KEY_OVERHEAD_BYTES + key.size();
        return history;
    }

    private OrderedKeys ordered(boolean ofLiving) {
        return ofLiving ? live : deleted;
    }

    /** Drops the changes that the compaction makes unreachable. {@code dropped} receives each before it is removed. */
    void compact(long compacted, Dropped dropped) {
        List<Superseded> again = new ArrayList<>();
        while (!superseded.isEmpty() && superseded.element().from() <= compacted) {
            KeyHistory next = superseded.remove().history();
            prune(next, compacted, dropped);
            if (next.droppableFrom() != KeyHistory.NEVER) again.add(new Superseded(next));
        }
        superseded.addAll(again);
    }

    private void prune(KeyHistory history, long compacted, Dropped dropped) {
        int entries = history.droppable(compacted);
        for (int i = 0; i < entries; i++) dropped.dropped(history.revisionAt(i), history.subAt(i));
        historyBytes -= history.olderBytes();
        history.dropOldest(entries);
        historyBytes += history.olderBytes();
        if (history.count() == 0) {
            byKey.remove(history);
            heapBytes -= KEY_OVERHEAD_BYTES + history.key().size();
            deleted.remove(history);
        }
    }

    int size() {
        return byKey.size();
    }

    /** Returns the approximate heap size of the index, without the keys' earlier changes. */
    long heapBytes() {
        return heapBytes;
    }

    /** Returns the memory of the keys' earlier changes. */
    long historyBytes() {
        return historyBytes;
    }

    void clear() {
        historyBytes = 0;
        heapBytes = 0;
        byKey.clear();
        live.clear();
        deleted.clear();
        superseded.clear();
        loaded.clear();
    }

    /** Receives the address of each compacted change. */
    @FunctionalInterface
    interface Dropped {
        void dropped(long revision, int sub);
    }

    /**
     * A key with its cached {@link KeyHistory#droppableFrom}. Computing it in each comparison would nearly double the
     * time of a compaction.
     */
    private record Superseded(long from, KeyHistory history) implements Comparable<Superseded> {
        Superseded(KeyHistory history) {
            this(history.droppableFrom(), history);
        }

        @Override
        public int compareTo(Superseded other) {
            return Long.compare(from, other.from);
        }
    }

    /** Merges two sorted sequences that have no key in common. */
    private static final class Merged implements Iterator<KeyHistory> {
        private final Iterator<KeyHistory> left;
        private final Iterator<KeyHistory> right;
        private @Nullable KeyHistory nextLeft;
        private @Nullable KeyHistory nextRight;

        Merged(Iterable<KeyHistory> left, Iterable<KeyHistory> right) {
            this.left = left.iterator();
            this.right = right.iterator();
            nextLeft = after(this.left);
            nextRight = after(this.right);
        }

        private static @Nullable KeyHistory after(Iterator<KeyHistory> run) {
            return run.hasNext() ? run.next() : null;
        }

        @Override
        public boolean hasNext() {
            return nextLeft != null || nextRight != null;
        }

        @Override
        public KeyHistory next() {
            KeyHistory one = nextLeft;
            KeyHistory other = nextRight;
            if (one != null && (other == null || one.key().compareTo(other.key()) < 0)) {
                nextLeft = after(left);
                return one;
            }
            if (other == null) throw new NoSuchElementException();
            nextRight = after(right);
            return other;
        }
    }
}

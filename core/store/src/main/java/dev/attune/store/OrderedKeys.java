package dev.attune.store;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Key histories sorted by key, in a tree of short pages. This takes about 7 bytes per key, compared with 40 for a tree
 * node. It must not be modified during an iteration.
 */
final class OrderedKeys {
    private static final int PAGE_KEYS_MAX = 64;
    // Leaves room, so that the first insertions do not split every page.
    private static final int FILLED_PAGE_KEYS = 48;

    // By the least key that a page may hold. The first is under the empty key, and the only one that may be empty.
    private final NavigableMap<Bytes, List<KeyHistory>> pages = new TreeMap<>();

    OrderedKeys() {
        clear();
    }

    /** Adds a history whose key is not present yet. */
    void add(KeyHistory history) {
        Map.Entry<Bytes, List<KeyHistory>> found = pageOf(history.key());
        List<KeyHistory> page = found.getValue();
        page.add(below(page, history.key()), history);
        if (page.size() <= PAGE_KEYS_MAX) return;
        int half = page.size() / 2;
        pages.put(found.getKey(), new ArrayList<>(page.subList(0, half)));
        pages.put(page.get(half).key(), new ArrayList<>(page.subList(half, page.size())));
    }

    /** Adds a key that is greater than all others. */
    void addLast(KeyHistory history) {
        List<KeyHistory> page = Objects.requireNonNull(pages.lastEntry()).getValue();
        if (page.size() < FILLED_PAGE_KEYS) page.add(history);
        else pages.put(history.key(), new ArrayList<>(List.of(history)));
    }

    /** Removes a history, if it is present. */
    void remove(KeyHistory history) {
        Map.Entry<Bytes, List<KeyHistory>> found = pageOf(history.key());
        found.getValue().remove(history);
        if (found.getValue().isEmpty() && !found.getKey().isEmpty()) pages.remove(found.getKey());
    }

    /** Returns the histories in a range, which must not be a single key. */
    Iterable<KeyHistory> in(KeyRange range) {
        if (isEmpty(range)) return Collections.emptyList();
        return () -> new Walk(range);
    }

    /** Returns whether there is a key in a range, which must not be a single key. */
    boolean hasAny(KeyRange range) {
        List<KeyHistory> page = pageOf(range.start()).getValue();
        int at = below(page, range.start());
        if (at < page.size()) return range.contains(page.get(at).key());
        Map.Entry<Bytes, List<KeyHistory>> next = pages.higherEntry(range.start());
        return next != null && range.contains(next.getValue().get(0).key());
    }

    /** Counts the keys in a range, which must not be a single key. Visits each page, but not each key. */
    long count(KeyRange range) {
        return isEmpty(range) ? 0 : new Walk(range).countRest();
    }

    private static boolean isEmpty(KeyRange range) {
        return !range.isUnbounded() && range.start().compareTo(range.end()) >= 0;
    }

    void clear() {
        pages.clear();
        pages.put(Bytes.EMPTY, new ArrayList<>());
    }

    private Map.Entry<Bytes, List<KeyHistory>> pageOf(Bytes key) {
        return Objects.requireNonNull(pages.floorEntry(key));
    }

    /** Returns the number of keys in the page that are less than this one. */
    private static int below(List<KeyHistory> page, Bytes key) {
        int low = 0;
        int high = page.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (page.get(middle).key().compareTo(key) < 0) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    private final class Walk implements Iterator<KeyHistory> {
        private final KeyRange range;
        private final Iterator<List<KeyHistory>> rest;
        private List<KeyHistory> page;
        private int at;
        private int end;

        Walk(KeyRange range) {
            this.range = range;
            Map.Entry<Bytes, List<KeyHistory>> first = pageOf(range.start());
            page = first.getValue();
            at = below(page, range.start());
            end = findEnd();
            // Most ranges end in their first page, which saves two searches of the tree.
            rest = end < page.size()
                    ? Collections.emptyIterator()
                    : (range.isUnbounded()
                                    ? pages.tailMap(first.getKey(), false)
                                    : pages.subMap(first.getKey(), false, range.end(), false))
                            .values()
                            .iterator();
        }

        private int findEnd() {
            if (range.isUnbounded()) return page.size();
            // Every write looks for settings, policies and instances, of which there are often none.
            boolean empty = at == page.size() || page.get(at).key().compareTo(range.end()) >= 0;
            return empty ? at : below(page, range.end());
        }

        private void nextPage() {
            page = rest.next();
            at = 0;
            end = rest.hasNext() || range.isUnbounded() ? page.size() : below(page, range.end());
        }

        long countRest() {
            long count = (long) end - at;
            while (rest.hasNext()) {
                nextPage();
                count += end;
            }
            return count;
        }

        @Override
        public boolean hasNext() {
            if (at == end && rest.hasNext()) nextPage();
            return at < end;
        }

        @Override
        public KeyHistory next() {
            if (!hasNext()) throw new NoSuchElementException();
            return page.get(at++);
        }
    }
}

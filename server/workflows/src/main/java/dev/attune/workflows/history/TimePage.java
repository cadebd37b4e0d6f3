package dev.attune.workflows.history;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Selects the newest entries before a time, and retains no others. Not thread-safe. */
public final class TimePage<T> {
    private final long beforeMillis;
    private final int limit;
    // The entries of one millisecond stay together, so that a time is enough to request the next page.
    private final NavigableMap<Long, List<T>> byTime = new TreeMap<>();
    private int size;
    private long fromMillis;

    public TimePage(long beforeMillis, int limit) {
        this.beforeMillis = beforeMillis;
        this.limit = limit;
    }

    /** Returns whether an entry of this time can still be on the page. */
    boolean covers(long millis) {
        return millis < beforeMillis && millis >= fromMillis;
    }

    public void add(long millis, T entry) {
        if (!covers(millis)) return;
        byTime.computeIfAbsent(millis, _ -> new ArrayList<>()).add(entry);
        size++;
        if (size - byTime.firstEntry().getValue().size() >= limit) dropBefore(byTime.firstKey() + 1);
    }

    /** Leaves all entries before this time to the next page. */
    public void dropBefore(long millis) {
        fromMillis = Math.max(fromMillis, millis);
        while (!byTime.isEmpty() && byTime.firstKey() < fromMillis)
            size -= byTime.pollFirstEntry().getValue().size();
    }

    /** Returns the cursor for the next page; 0 on the last page. */
    public long fromMillis() {
        return fromMillis;
    }

    /** Returns the entries, newest first. */
    public List<T> list() {
        return byTime.descendingMap().values().stream().flatMap(List::stream).toList();
    }
}

package dev.attune.workflows.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Selects the newest entries before a time, and retains no others. Used by one thread at a time. */
final class TimelinePageBuilder {
    private final long beforeMillis;
    private final int limit;
    // The entries of one millisecond stay together, so that a time is enough to request the next page.
    private final NavigableMap<Long, List<TimelineEntry>> byTime = new TreeMap<>();
    private int size;
    private long fromMillis;

    TimelinePageBuilder(long beforeMillis, int limit) {
        this.beforeMillis = beforeMillis;
        this.limit = limit;
    }

    /** Returns whether an entry of this time can still be on the page. */
    boolean covers(long millis) {
        return millis < beforeMillis && millis >= fromMillis;
    }

    void add(TimelineEntry entry) {
        if (!covers(entry.atMillis())) return;
        byTime.computeIfAbsent(entry.atMillis(), time -> new ArrayList<>()).add(entry);
        size++;
        if (size - byTime.firstEntry().getValue().size() >= limit) dropBefore(byTime.firstKey() + 1);
    }

    /** Leaves all entries before this time to the next page. */
    void dropBefore(long millis) {
        fromMillis = Math.max(fromMillis, millis);
        while (!byTime.isEmpty() && byTime.firstKey() < fromMillis)
            size -= byTime.pollFirstEntry().getValue().size();
    }

    TimelineService.Page build() {
        return new TimelineService.Page(
                byTime.descendingMap().values().stream().flatMap(List::stream).toList(), fromMillis);
    }
}

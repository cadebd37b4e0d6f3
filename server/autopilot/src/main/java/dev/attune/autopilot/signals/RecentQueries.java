package dev.attune.autopilot.signals;

import dev.attune.signals.series.Selector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the memory of the queries whose metrics are recorded for a limited time, across all applications. Thread-safe. */
final class RecentQueries {
    private static final int QUERY_BYTES = 400;
    private static final int SELECTOR_BYTES = 200;
    private static final int MATCHER_BYTES = 200;

    // The least recently repeated query is first.
    private final Map<Query, Entry> entries = new LinkedHashMap<>();
    private long bytes;

    /** Identifies a query in the {@link SeriesAllowlist} of its application. */
    record Query(SignalScope scope, String owner) {}

    private record Entry(long bytes, long untilMillis) {}

    /** Adds or renews a query, and returns the others that it displaces. */
    synchronized List<Query> add(Query query, List<Selector> selectors, long untilMillis, long limitBytes) {
        long size = QUERY_BYTES + 2L * query.owner.length();
        for (Selector each : selectors)
            size += SELECTOR_BYTES
                    + 2L * each.toString().length()
                    + (long) MATCHER_BYTES * each.matchers().size();
        Entry replaced = entries.remove(query);
        bytes += size - (replaced == null ? 0 : replaced.bytes);

        List<Query> displaced = new ArrayList<>();
        for (var oldest = entries.entrySet().iterator(); bytes > limitBytes && oldest.hasNext(); oldest.remove()) {
            Map.Entry<Query, Entry> each = oldest.next();
            bytes -= each.getValue().bytes;
            displaced.add(each.getKey());
        }
        entries.put(query, new Entry(size, untilMillis));
        return displaced;
    }

    /** Forgets the queries that ended before this time. */
    synchronized void expire(long nowMillis) {
        entries.values().removeIf(each -> each.untilMillis < nowMillis);
        bytes = entries.values().stream().mapToLong(Entry::bytes).sum();
    }

    synchronized long bytes() {
        return bytes;
    }
}

package dev.attune.signals.series;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lets the series of an application share their names and labels, which are the same on each instance. Not thread-safe. */
final class LabelPool {
    private static final int SET_BYTES = 130;
    private static final int LABEL_BYTES = 60;

    private final Map<SortedMap<String, String>, SortedMap<String, String>> sets = new LinkedHashMap<>();
    private long bytes;

    SeriesId share(SeriesId id) {
        return SeriesId.sharing(id.metric().intern(), id.instance().intern(), share(id.labels()));
    }

    private SortedMap<String, String> share(SortedMap<String, String> labels) {
        SortedMap<String, String> known = sets.get(labels);
        if (known != null) return known;
        SortedMap<String, String> copy = new TreeMap<>();
        labels.forEach((name, value) -> copy.put(name.intern(), value.intern()));
        SortedMap<String, String> shared = Collections.unmodifiableSortedMap(copy);
        sets.put(shared, shared);
        bytes += measure(shared);
        return shared;
    }

    /** Removes the labels that none of these ids has. */
    void retain(Stream<SeriesId> ids) {
        Set<SortedMap<String, String>> used = Collections.newSetFromMap(new IdentityHashMap<>());
        ids.forEach(id -> used.add(id.labels()));
        sets.values().removeIf(each -> {
            if (!used.contains(each)) bytes -= measure(each);
            return !used.contains(each);
        });
    }

    private static long measure(SortedMap<String, String> labels) {
        long bytes = SET_BYTES;
        for (Map.Entry<String, String> each : labels.entrySet())
            bytes += LABEL_BYTES + each.getKey().length() + each.getValue().length();
        return bytes;
    }

    long bytes() {
        return bytes;
    }
}

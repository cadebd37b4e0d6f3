package dev.attune.signals.series;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Series by metric and id, and their memory. Not thread-safe. */
final class SeriesIndex {
    private final NavigableMap<String, NavigableMap<SeriesId, Series>> byMetric = new TreeMap<>();
    private int size;
    private int routeCount;
    private long bytes;

    @Nullable Series find(SeriesId id) {
        NavigableMap<SeriesId, Series> byId = byMetric.get(id.metric());
        return byId == null ? null : byId.get(id);
    }

    void add(Series series) {
        byMetric.computeIfAbsent(series.id.metric(), metric -> new TreeMap<>()).put(series.id, series);
        count(series, 1);
    }

    void remove(Series series) {
        NavigableMap<SeriesId, Series> byId = Objects.requireNonNull(byMetric.get(series.id.metric()));
        byId.remove(series.id);
        if (byId.isEmpty()) byMetric.remove(series.id.metric());
        series.removed = true;
        count(series, -1);
    }

    private void count(Series series, int sign) {
        size += sign;
        if (series.role == Series.Role.ROUTE) routeCount += sign;
        bytes += sign * series.bytes();
    }

    SampleOutcome accept(Series series, Sample sample) {
        bytes -= series.bytes();
        SampleOutcome outcome = series.accept(sample);
        bytes += series.bytes();
        return outcome;
    }

    /** Runs a change of a stored series, and counts the memory that it adds or frees. */
    void update(Series series, Runnable change) {
        bytes -= series.bytes();
        change.run();
        bytes += series.bytes();
    }

    /** Returns a view of a metric's series on one instance, or on all for null, sorted by id. */
    Collection<Series> view(String metric, @Nullable String instance) {
        NavigableMap<SeriesId, Series> byId = byMetric.get(metric);
        if (byId == null) return List.of();
        if (instance == null) return byId.values();
        return byId.subMap(SeriesId.of(metric, instance), SeriesId.of(metric, instance + '\0'))
                .values();
    }

    List<Series> listOf(String instance) {
        List<Series> own = new ArrayList<>();
        for (String metric : byMetric.keySet()) own.addAll(view(metric, instance));
        return own;
    }

    List<Series> list() {
        List<Series> all = new ArrayList<>(size);
        for (NavigableMap<SeriesId, Series> byId : byMetric.values()) all.addAll(byId.values());
        return all;
    }

    Set<String> metrics() {
        return byMetric.keySet();
    }

    int size() {
        return size;
    }

    int routeCount() {
        return routeCount;
    }

    long bytes() {
        return bytes;
    }
}

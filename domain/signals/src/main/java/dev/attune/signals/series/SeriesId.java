package dev.attune.signals.series;

import dev.attune.model.signal.Measurement;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Identifies a series by its metric, instance and labels. Immutable. It is no record, so that stored ids can share their labels. */
public final class SeriesId implements Comparable<SeriesId> {
    private final String metric;
    private final String instance;
    private final SortedMap<String, String> labels;

    public SeriesId(String metric, String instance, SortedMap<String, String> labels) {
        this(Collections.unmodifiableSortedMap(new TreeMap<>(labels)), metric, instance);
        if (metric.isEmpty()) throw new IllegalArgumentException("metric: empty (expected: a name)");
        if (instance.isEmpty()) throw new IllegalArgumentException("instance: empty (expected: an id)");
    }

    private SeriesId(SortedMap<String, String> immutableLabels, String metric, String instance) {
        this.metric = metric;
        this.instance = instance;
        this.labels = immutableLabels;
    }

    /** Returns an id with labels that never change, without copying them. */
    static SeriesId sharing(String metric, String instance, SortedMap<String, String> labels) {
        return new SeriesId(labels, metric, instance);
    }

    /** Returns the id of a measurement whose sender is known. */
    public static SeriesId of(Measurement measurement, String instance) {
        return sharing(measurement.name(), instance, measurement.labels());
    }

    public static SeriesId of(String metric, String instance) {
        return new SeriesId(metric, instance, Collections.emptySortedMap());
    }

    public static SeriesId of(String metric, String instance, Map<String, String> labels) {
        return new SeriesId(metric, instance, new TreeMap<>(labels));
    }

    /** Returns the name, {@code [a-zA-Z_:][a-zA-Z0-9_:.]*}. */
    public String metric() {
        return metric;
    }

    /** Returns the id with which the instance reads its configuration. */
    public String instance() {
        return instance;
    }

    /** Returns the other labels, by name. They never include the instance, its application or its cohort. */
    public SortedMap<String, String> labels() {
        return labels;
    }

    SeriesId withMetric(String other) {
        return sharing(other, instance, labels);
    }

    @Override
    public int compareTo(SeriesId other) {
        int byMetric = metric.compareTo(other.metric);
        if (byMetric != 0) return byMetric;
        int byInstance = instance.compareTo(other.instance);
        if (byInstance != 0) return byInstance;
        Iterator<Map.Entry<String, String>> mine = labels.entrySet().iterator();
        Iterator<Map.Entry<String, String>> others = other.labels.entrySet().iterator();
        while (mine.hasNext() && others.hasNext()) {
            Map.Entry<String, String> a = mine.next();
            Map.Entry<String, String> b = others.next();
            int byName = a.getKey().compareTo(b.getKey());
            if (byName != 0) return byName;
            int byValue = a.getValue().compareTo(b.getValue());
            if (byValue != 0) return byValue;
        }
        return Boolean.compare(mine.hasNext(), others.hasNext());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SeriesId that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
        return Objects.hash(metric, instance, labels);
    }

    @Override
    public String toString() {
        return metric + labels + " of " + instance;
    }
}

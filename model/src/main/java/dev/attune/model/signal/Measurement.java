package dev.attune.model.signal;

import dev.attune.model.config.FreeText;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One metric sample. It does not name its sender, which the server knows from the connection.
 *
 * @param name the metric name, in the notation of {@link MetricNames}
 * @param labels the labels of the series
 * @param atMillis epoch milliseconds by the sender's clock; 0 for the time of arrival
 */
public record Measurement(String name, SortedMap<String, String> labels, long atMillis, Value value) {
    public Measurement {
        if (name.isEmpty()) throw new IllegalArgumentException("name: empty (expected: a name)");
        labels = Collections.unmodifiableSortedMap(FreeText.redactLabels(labels));
    }

    /** Returns a sample that is timestamped on arrival. */
    public static Measurement now(String name, Map<String, String> labels, Value value) {
        return new Measurement(name, new TreeMap<>(labels), 0, value);
    }

    /** Returns this sample with another timestamp. */
    public Measurement at(long millis) {
        return new Measurement(name, labels, millis, value);
    }

    /** The value of a sample. */
    public sealed interface Value {}

    /** A gauge: the current value of a quantity that can go up and down. */
    public record Gauge(double value) implements Value {
        /** Returns a gauge reading. */
        public static Gauge of(double value) {
            return new Gauge(value);
        }
    }

    /** A cumulative count since the instance started. */
    public record Counter(double value) implements Value {
        /** Returns a counter reading. */
        public static Counter of(double value) {
            return new Counter(value);
        }
    }

    /** The increase of a counter since the previous measurement. */
    public record Increase(double value) implements Value {}

    /**
     * A histogram: the number of observations near each bucket value.
     *
     * @param values the value of each bucket, in ascending order
     * @param counts the count of each bucket
     * @param cumulative whether the counts cover the time since the instance started, and not the time since the previous measurement
     */
    public record Histogram(double[] values, double[] counts, boolean cumulative) implements Value {
        /** Maximum number of buckets. */
        public static final int VALUES_MAX = 4_096;

        public Histogram {
            if (values.length != counts.length || values.length > VALUES_MAX)
                throw new IllegalArgumentException("values, counts: " + values.length + ", " + counts.length
                        + " (expected: as many, <= " + VALUES_MAX + ")");
            values = values.clone();
            counts = counts.clone();
        }

        /** Returns a histogram with copies of the arrays, which must have the same length. */
        public static Histogram of(double[] values, double[] counts, boolean cumulative) {
            return new Histogram(values, counts, cumulative);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Histogram that
                    && cumulative == that.cumulative
                    && Arrays.equals(values, that.values)
                    && Arrays.equals(counts, that.counts);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(values) + Arrays.hashCode(counts);
        }

        @Override
        public String toString() {
            return "Histogram[" + values.length + " values]";
        }
    }
}

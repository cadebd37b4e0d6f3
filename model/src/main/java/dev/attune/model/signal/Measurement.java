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
    @SuppressWarnings("deprecation")
    public sealed interface Gauge extends Value permits Level {
        /** Returns a gauge reading. */
        static Gauge of(double value) {
            return new Level(value);
        }

        /** Returns the current value. */
        double value();
    }

    /** A cumulative count since the instance started. */
    @SuppressWarnings("deprecation")
    public sealed interface Counter extends Value permits Total {
        /** Returns a counter reading. */
        static Counter of(double value) {
            return new Total(value);
        }

        /** Returns the count. */
        double value();
    }

    /** The increase of a counter since the previous measurement. */
    public record Increase(double value) implements Value {}

    /** A histogram: the number of observations near each bucket value. */
    @SuppressWarnings("deprecation")
    public sealed interface Histogram extends Value permits Spread {
        /** Maximum number of buckets. */
        int VALUES_MAX = 4_096;

        /** Returns a histogram with copies of the arrays, which must have the same length. */
        static Histogram of(double[] values, double[] counts, boolean cumulative) {
            return new Spread(values, counts, cumulative);
        }

        /** Returns the value of each bucket, in ascending order. */
        double[] values();

        /** Returns the count of each bucket. */
        double[] counts();

        /**
         * Returns true if the counts cover the time since the instance started. Returns false if they cover the time
         * since the previous measurement.
         */
        boolean cumulative();
    }

    /**
     * An earlier name, kept for existing applications.
     *
     * @deprecated Use {@link Gauge}.
     */
    @Deprecated
    public record Level(double value) implements Gauge {}

    /**
     * An earlier name, kept for existing applications.
     *
     * @deprecated Use {@link Counter}.
     */
    @Deprecated
    public record Total(double value) implements Counter {}

    /**
     * An earlier name, kept for existing applications.
     *
     * @deprecated Use {@link Histogram}.
     */
    @Deprecated
    public record Spread(double[] values, double[] counts, boolean cumulative) implements Histogram {
        /** Maximum number of buckets. */
        public static final int VALUES_MAX = Histogram.VALUES_MAX;

        public Spread {
            if (values.length != counts.length || values.length > VALUES_MAX)
                throw new IllegalArgumentException("values, counts: " + values.length + ", " + counts.length
                        + " (expected: as many, <= " + VALUES_MAX + ")");
            values = values.clone();
            counts = counts.clone();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Spread that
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
            return "Spread[" + values.length + " values]";
        }
    }
}

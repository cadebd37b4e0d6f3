package dev.attune.signals.series;

import java.util.Arrays;

/** One measurement as received. Its values are not validated until the store accepts it. */
public sealed interface Sample {
    /**
     * The bits of the NaN with which Prometheus marks a series as stale. A gauge or total with this value ends its
     * series immediately.
     */
    long STALE_MARKER = 0x7ff0000000000002L;

    SeriesId series();

    /** Returns the time of the measurement in epoch milliseconds, by the sender's clock. */
    long atMillis();

    /** Returns whether this is a staleness marker. */
    default boolean endsSeries() {
        return false;
    }

    /** The current value of a gauge. */
    record Gauge(SeriesId series, long atMillis, double value) implements Sample {
        @Override
        public boolean endsSeries() {
            return Double.doubleToRawLongBits(value) == STALE_MARKER;
        }
    }

    /** The cumulative value of a counter. It decreases only when the instance restarts. */
    record Total(SeriesId series, long atMillis, double value) implements Sample {
        @Override
        public boolean endsSeries() {
            return Double.doubleToRawLongBits(value) == STALE_MARKER;
        }
    }

    /** The increase of a counter since the previous sample. */
    record Increase(SeriesId series, long atMillis, double value) implements Sample {}

    /**
     * A histogram whose buckets are represented by their midpoints.
     *
     * @param values the midpoints, ascending
     * @param counts the count of each bucket
     * @param cumulative whether the counts are since the instance started, rather than since the previous sample
     */
    record Distribution(SeriesId series, long atMillis, double[] values, double[] counts, boolean cumulative)
            implements Sample {
        public Distribution {
            if (values.length != counts.length)
                throw new IllegalArgumentException("counts: " + counts.length + " (expected: " + values.length + ")");
            values = values.clone();
            counts = counts.clone();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Distribution that
                    && series.equals(that.series)
                    && atMillis == that.atMillis
                    && cumulative == that.cumulative
                    && Arrays.equals(values, that.values)
                    && Arrays.equals(counts, that.counts);
        }

        @Override
        public int hashCode() {
            return 31 * series.hashCode() + Long.hashCode(atMillis) + Arrays.hashCode(values) + Arrays.hashCode(counts);
        }

        @Override
        public String toString() {
            return "Distribution[" + series + ", " + atMillis + ", " + values.length + " buckets]";
        }
    }
}

package dev.attune.signals.series;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Converts the samples of one counter, or of one histogram and its sum, to what has happened since the previous ones. */
abstract class Increments {
    private static final double[] NOTHING = {};
    private static final int BASE_BYTES = 88;

    private double total = Double.NaN;
    private long totalAtMillis = Long.MIN_VALUE / 2;
    private long histogramAtMillis = Long.MIN_VALUE / 2;
    // The estimated sum of the latest histogram, until the exact one replaces it. NaN if the exact one came first.
    private float estimate;
    private double[] values = NOTHING;
    private boolean sharesValues;
    private byte[] counts = Bins.NONE;

    /** The increments of a stored series. {@link RequestSender.Source} adds its fields instead, which saves an object for each route. */
    static final class Plain extends Increments {}

    /** @param sum an estimate that {@link #readSum} corrects */
    record Observations(double count, double sum, byte[] bins) {}

    /** Returns the time of the newest sample that was read. */
    final long lastAtMillis() {
        return Math.max(totalAtMillis, histogramAtMillis);
    }

    final boolean isNew(Sample sample) {
        return sample.atMillis() > (sample instanceof Sample.Distribution ? histogramAtMillis : totalAtMillis);
    }

    /** Returns the increase of a counter. The first total has none (NaN), because it is unknown when the counter started. */
    final double readCounter(Sample sample) {
        totalAtMillis = sample.atMillis();
        if (sample instanceof Sample.Increase delta) return delta.value();
        double before = total;
        total = ((Sample.Total) sample).value();
        // After a reset, the whole total is new.
        return total < before ? total : total - before;
    }

    /**
     * Takes the counter that has the histogram's name with {@code _sum}, and returns what to add to the estimates; NaN for nothing. Buckets can be much
     * wider than the margin of a guard.
     */
    final double readSum(Sample sample, Steps steps) {
        double increase = readCounter(sample);
        if (Double.isNaN(increase)) return increase;
        boolean follows = steps.isSameReport(histogramAtMillis, totalAtMillis) && !Float.isNaN(estimate);
        double added = follows ? increase - estimate : increase;
        estimate = follows ? 0 : Float.NaN;
        return added;
    }

    /** Returns the new observations of a histogram; null if they are unknown. */
    final @Nullable Observations readHistogram(Sample.Distribution sample, Steps steps) {
        histogramAtMillis = sample.atMillis();
        boolean hasSum = Float.isNaN(estimate) && steps.isSameReport(histogramAtMillis, totalAtMillis);
        estimate = 0;
        double[] added = sample.counts();
        if (sample.cumulative()) {
            double[] before = PackedNumbers.unpack(counts, values.length);
            double[] since = sinceBefore(values, before, sample.values(), added);
            if (since.length == 0) since = sinceFinerScale(values, before, sample.values(), added);
            if (!Arrays.equals(values, sample.values())) {
                values = sample.values();
                sharesValues = false;
            }
            counts = PackedNumbers.pack(added);
            if (since.length != added.length) return null;
            added = since;
        }
        byte[] bins = Bins.pack(sample.values(), added);
        if (!hasSum) estimate = (float) Bins.sum(bins);
        double count = 0;
        for (double each : added) count += each;
        return new Observations(count, estimate, bins);
    }

    /** Shares the bucket values of another histogram if they are equal, as those of an application's routes usually are. */
    @SuppressWarnings("ReferenceEquality")
    final void shareValues(Increments other) {
        if (sharesValues || other.values == values || !Arrays.equals(values, other.values)) return;
        values = other.values;
        sharesValues = true;
    }

    final long bytes() {
        if (values.length == 0) return BASE_BYTES;
        return BASE_BYTES + 20L + counts.length + (sharesValues ? 0 : 16 + (long) Double.BYTES * values.length);
    }

    /**
     * Returns the increase of each bucket. A new bucket starts at zero, and after a reset the whole count is new.
     * Returns an empty array for the first sample, or if a non-empty bucket is gone, because the layout has then
     * changed.
     */
    private static double[] sinceBefore(double[] values, double[] before, double[] newValues, double[] after) {
        double[] difference = after.clone();
        if (values.length == 0) return NOTHING;
        int j = 0;
        for (int i = 0; i < values.length; i++) {
            while (j < newValues.length && newValues[j] < values[i]) j++;
            boolean same = j < newValues.length && newValues[j] == values[i];
            if (!same && before[i] > 0) return NOTHING;
            if (!same) continue;
            difference[j] = after[j] - before[i];
            if (difference[j] < 0) return after.clone();
        }
        return difference;
    }

    /**
     * Returns the increases of an exponential histogram that has merged its buckets, as its first spike makes it do; else an empty array.
     * Such a histogram starts with a bucket for zero, and the values of the others are geometric middles.
     */
    private static double[] sinceFinerScale(double[] values, double[] before, double[] newValues, double[] after) {
        if (values.length == 0 || newValues.length == 0 || values[0] != 0 || newValues[0] != 0) return NOTHING;
        double[] difference = after.clone();
        int j = 0;
        for (int i = 0; i < values.length; i++) {
            while (j + 1 < newValues.length && newValues[j] * newValues[j + 1] < values[i] * values[i]) j++;
            difference[j] -= before[i];
            if (difference[j] < 0) return NOTHING;
        }
        return difference;
    }
}

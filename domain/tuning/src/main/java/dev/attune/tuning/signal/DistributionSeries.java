package dev.attune.tuning.signal;

import com.datadoghq.sketch.ddsketch.DDSketch;
import com.datadoghq.sketch.ddsketch.mapping.CubicallyInterpolatedMapping;
import com.datadoghq.sketch.ddsketch.store.CollapsingLowestDenseStore;
import com.datadoghq.sketch.ddsketch.store.Store;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A histogram, stored as DDSketches with a relative error of 1% (Masson, Rim, Lee: DDSketch, VLDB 2019). A sketch has
 * at most {@value #BINS_MAX} bins. Beyond that, the lowest bins are merged, so high quantiles stay accurate.
 */
final class DistributionSeries extends Series {
    static final double RELATIVE_ERROR = 0.01;
    static final int BINS_MAX = 512;
    private static final int BASE_BYTES = 300;

    private final SketchRing fine = new SketchRing(Steps.SKETCH_STEPS);
    private final SketchRing minutes = new SketchRing(Steps.MINUTES);
    private static final double[] NOTHING = {};

    /** The sender's own sum. Buckets can be much wider than the margin of a guard. */
    private @Nullable CounterSeries exactSums;

    private double[] values = {};
    private double[] counts = {};

    DistributionSeries(SeriesId id, Steps steps) {
        super(id, steps);
    }

    /** The newest steps' sketches. */
    private static final class SketchRing {
        private static final int SKETCH_BYTES = 270;
        // A store grows in steps of this many bins.
        private static final int SPARE_BINS = 64;

        private final NavigableMap<Long, DDSketch> sketches = new TreeMap<>();
        private final int size;
        private long sketchBytes;

        SketchRing(int size) {
            this.size = size;
        }

        @Nullable DDSketch get(long step) {
            return sketches.get(step);
        }

        long bytes() {
            return sketchBytes;
        }

        private static long bytesOf(@Nullable DDSketch sketch) {
            return sketch == null
                    ? 0
                    : SKETCH_BYTES + bytesOf(sketch.getPositiveValueStore()) + bytesOf(sketch.getNegativeValueStore());
        }

        private static long bytesOf(Store bins) {
            return bins.isEmpty() ? 0 : (long) Double.BYTES * (bins.getMaxIndex() - bins.getMinIndex() + SPARE_BINS);
        }

        void keepNewest(int count) {
            while (!sketches.isEmpty() && sketches.firstKey() <= sketches.lastKey() - count)
                sketchBytes -= bytesOf(sketches.pollFirstEntry().getValue());
        }

        void add(long step, double[] values, double[] counts) {
            long before = bytesOf(sketches.get(step));
            DDSketch sketch = sketches.computeIfAbsent(step, absent -> empty());
            for (int i = 0; i < counts.length; i++) if (counts[i] > 0) sketch.accept(values[i], counts[i]);
            sketchBytes += bytesOf(sketch) - before;
            keepNewest(size);
        }
    }

    static DDSketch empty() {
        return new DDSketch(
                new CubicallyInterpolatedMapping(RELATIVE_ERROR), () -> new CollapsingLowestDenseStore(BINS_MAX));
    }

    @Override
    boolean takes(Sample sample) {
        return sample instanceof Sample.Distribution;
    }

    @Override
    boolean takesOlder() {
        return false;
    }

    @Override
    SampleOutcome add(Sample sample, long step, boolean newer) {
        Sample.Distribution distribution = (Sample.Distribution) sample;
        double[] added = distribution.counts();
        if (distribution.cumulative()) {
            double[] since = sinceBefore(values, counts, distribution.values(), added);
            if (since.length == 0) since = sinceFinerScale(values, counts, distribution.values(), added);
            values = distribution.values();
            counts = added;
            if (since.length != added.length) return SampleOutcome.KEPT;
            added = since;
        }
        fine.add(step, distribution.values(), added);
        minutes.add(steps.minuteOf(step), distribution.values(), added);
        return SampleOutcome.KEPT;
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

    @Override
    boolean observed(long step) {
        return sketch(step) != null;
    }

    @Override
    double value(long step) {
        DDSketch sketch = sketch(step);
        return sketch == null ? Double.NaN : sketch.getCount();
    }

    /** Takes a sample of the counter that has the histogram's name with {@code _sum}. */
    void acceptSum(Sample sample) {
        if (exactSums == null) exactSums = new CounterSeries(id, steps, sample instanceof Sample.Total);
        exactSums.accept(sample);
    }

    @Override
    double sum(long step) {
        DDSketch sketch = sketch(step);
        if (sketch == null) return Double.NaN;
        return exactSums != null && exactSums.observed(step) ? exactSums.value(step) : sketch.getSum();
    }

    @Override
    double tenMinutes(long tenMinutes) {
        double sum = 0;
        double count = 0;
        for (long minute = tenMinutes * 10; minute < tenMinutes * 10 + 10; minute++) {
            DDSketch sketch = minutes.get(minute);
            if (sketch == null || sketch.isEmpty()) continue;
            sum += sketch.getSum();
            count += sketch.getCount();
        }
        return count == 0 ? Double.NaN : sum / count;
    }

    @Override
    @Nullable DDSketch sketch(long step) {
        return fine.get(step);
    }

    @Nullable DDSketch minute(long minute) {
        return minutes.get(minute);
    }

    @Override
    long bytes() {
        return BASE_BYTES
                + fine.bytes()
                + minutes.bytes()
                + (exactSums == null ? 0 : exactSums.bytes())
                + 2L * Double.BYTES * values.length;
    }

    @Override
    void keepNewest(int count) {
        fine.keepNewest(count);
        minutes.keepNewest(count >= Steps.SKETCH_STEPS / 4 ? Steps.MINUTES / 24 : 1);
    }

    @Override
    int retainedSteps() {
        return Steps.SKETCH_STEPS;
    }
}

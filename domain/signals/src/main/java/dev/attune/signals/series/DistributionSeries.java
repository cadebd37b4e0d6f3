package dev.attune.signals.series;

import com.datadoghq.sketch.ddsketch.DDSketch;
import org.jspecify.annotations.Nullable;

/** A histogram, stored as the count, the sum and the {@link Bins} of each step. It also stands for its counters {@code _count} and {@code _sum}. */
final class DistributionSeries extends Series {
    static final String COUNT = "_count";
    static final String SUM = "_sum";

    private final FloatRing counts = new FloatRing(Steps.FINE_STEPS);
    private final FloatRing sums = new FloatRing(Steps.FINE_STEPS);
    private final FloatRing tenMinuteCounts = new FloatRing(Steps.TEN_MINUTES);
    private final FloatRing tenMinuteSums = new FloatRing(Steps.TEN_MINUTES);
    private final BinRing stepBins = new BinRing(Steps.SKETCH_STEPS);
    private final BinRing minuteBins = new BinRing(Steps.MINUTES);
    /** Null until the series gets a sample of its own. */
    private @Nullable Increments increments;

    DistributionSeries(SeriesId id, Steps steps) {
        super(id, steps);
    }

    /** Returns the name of the histogram to which a counter would belong; the name itself if it has neither suffix. */
    static String nameHistogram(String metric) {
        int suffix = metric.endsWith(COUNT) ? COUNT.length() : metric.endsWith(SUM) ? SUM.length() : 0;
        return metric.length() > suffix ? metric.substring(0, metric.length() - suffix) : metric;
    }

    /** Returns a view of the counter with this name, which has one of the two suffixes. */
    CounterSeries viewAs(String metric) {
        return metric.endsWith(COUNT)
                ? new CounterSeries(id.withMetric(metric), this, counts, tenMinuteCounts)
                : new CounterSeries(id.withMetric(metric), this, sums, tenMinuteSums);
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
    void add(Sample sample, long step, boolean newer) {
        if (increments == null) increments = new Increments.Plain();
        addObservations(step, increments.readHistogram((Sample.Distribution) sample, steps));
    }

    /** Ignores null. */
    void addObservations(long step, Increments.@Nullable Observations added) {
        if (added == null) return;
        counts.add(step, (float) added.count());
        tenMinuteCounts.add(steps.tenMinutesOf(step), (float) added.count());
        addSum(step, added.sum());
        stepBins.add(step, added.bins());
        minuteBins.add(steps.minuteOf(step), added.bins());
    }

    /** Takes a sample of the counter that has the histogram's name with {@code _sum}. */
    void acceptSum(Sample sample) {
        if (increments != null && increments.isNew(sample))
            addSum(stepOfReport(sample.atMillis()), increments.readSum(sample, steps));
    }

    /** Ignores NaN. */
    void addSum(long step, double sum) {
        if (Double.isNaN(sum)) return;
        sums.add(step, (float) sum);
        tenMinuteSums.add(steps.tenMinutesOf(step), (float) sum);
    }

    @Override
    boolean observed(long step) {
        return !Float.isNaN(counts.get(step));
    }

    @Override
    double value(long step) {
        return counts.get(step);
    }

    @Override
    double sum(long step) {
        return observed(step) ? sums.get(step) : Double.NaN;
    }

    @Override
    double tenMinutes(long tenMinutes) {
        float count = tenMinuteCounts.get(tenMinutes);
        return count > 0 ? tenMinuteSums.get(tenMinutes) / count : Double.NaN;
    }

    long oldestStepWithBins(boolean byMinutes) {
        if (!byMinutes) return stepBins.retainedFrom();
        return steps.firstOfMinute(Math.max(0, minuteBins.retainedFrom()));
    }

    void addBinsTo(DDSketch sketch, long first, long last, boolean byMinutes) {
        BinRing ring = byMinutes ? minuteBins : stepBins;
        long end = byMinutes ? steps.minuteOf(last) : last;
        for (long period = byMinutes ? steps.minuteOf(first) : first; period <= end; period++) {
            byte[] bins = ring.get(period);
            if (bins.length > 0) Bins.addTo(sketch, bins);
        }
    }

    @Override
    void trimHistory(Retention retention, long step) {
        counts.keepFrom(step - retention.steps());
        sums.keepFrom(step - retention.steps());
        tenMinuteCounts.keepFrom(steps.tenMinutesOf(step) - retention.tenMinutes());
        tenMinuteSums.keepFrom(steps.tenMinutesOf(step) - retention.tenMinutes());
        stepBins.keepFrom(step - retention.binSteps());
        minuteBins.keepFrom(steps.minuteOf(step) - retention.binMinutes());
    }

    @Override
    long measureHistory() {
        return counts.bytes()
                + sums.bytes()
                + tenMinuteCounts.bytes()
                + tenMinuteSums.bytes()
                + stepBins.bytes()
                + minuteBins.bytes()
                + (increments == null ? 0 : increments.bytes());
    }
}

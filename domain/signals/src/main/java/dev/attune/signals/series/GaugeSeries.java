package dev.attune.signals.series;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A gauge. Stores the last value of each step, plus the minimum, maximum and mean of steps with several samples. */
final class GaugeSeries extends Series {
    private final FloatRing last = new FloatRing(Steps.FINE_STEPS);
    private final FloatRing tenMinuteSums = new FloatRing(Steps.TEN_MINUTES);
    private final FloatRing tenMinuteCounts = new FloatRing(Steps.TEN_MINUTES);
    private @Nullable Detail detail;

    GaugeSeries(SeriesId id, Steps steps) {
        super(id, steps);
    }

    /** The aggregates of steps with more than one sample. */
    private static final class Detail {
        final FloatRing least = new FloatRing(Steps.FINE_STEPS);
        final FloatRing greatest = new FloatRing(Steps.FINE_STEPS);
        final FloatRing sum = new FloatRing(Steps.FINE_STEPS);
        final FloatRing count = new FloatRing(Steps.FINE_STEPS);
    }

    @Override
    boolean takes(Sample sample) {
        return sample instanceof Sample.Gauge;
    }

    @Override
    boolean takesOlder() {
        return true;
    }

    @Override
    void add(Sample sample, long step, boolean newer) {
        float value = (float) ((Sample.Gauge) sample).value();
        float before = last.get(step);
        if (!Float.isNaN(before)) addToDetail(step, before, value);
        if (newer || Float.isNaN(before)) last.set(step, value);
        long tenMinutes = steps.tenMinutesOf(step);
        tenMinuteSums.add(tenMinutes, value);
        tenMinuteCounts.add(tenMinutes, 1);
    }

    private void addToDetail(long step, float before, float value) {
        Detail d = detail == null ? new Detail() : detail;
        detail = d;
        if (Float.isNaN(d.count.get(step))) {
            d.least.set(step, before);
            d.greatest.set(step, before);
            d.sum.set(step, before);
            d.count.set(step, 1);
        }
        d.least.set(step, Math.min(d.least.get(step), value));
        d.greatest.set(step, Math.max(d.greatest.get(step), value));
        d.sum.add(step, value);
        d.count.add(step, 1);
    }

    @Override
    boolean observed(long step) {
        return !Float.isNaN(last.get(step));
    }

    /** Returns the mean of the step. Without a sample in it, returns the previous value until that is stale. */
    @Override
    double value(long step) {
        long from = findValidStep(step);
        if (from == Long.MIN_VALUE) return Double.NaN;
        Detail d = detail;
        if (from != step || d == null || Float.isNaN(d.count.get(step))) return last.get(from);
        return d.sum.get(step) / d.count.get(step);
    }

    double lastValue(long step) {
        long from = findValidStep(step);
        return from == Long.MIN_VALUE ? Double.NaN : last.get(from);
    }

    @Override
    double least(long step) {
        Detail d = detail;
        return d == null || Float.isNaN(d.count.get(step)) ? value(step) : d.least.get(step);
    }

    @Override
    double greatest(long step) {
        Detail d = detail;
        return d == null || Float.isNaN(d.count.get(step)) ? value(step) : d.greatest.get(step);
    }

    /** Returns the step whose value applies in {@code step}; {@link Long#MIN_VALUE} if there is none. */
    private long findValidStep(long step) {
        if (endedBy(step)) return Long.MIN_VALUE;
        long oldest = step - validSteps();
        for (long at = step; at >= oldest; at--) if (observed(at)) return at;
        return Long.MIN_VALUE;
    }

    @Override
    double tenMinutes(long tenMinutes) {
        return tenMinuteSums.get(tenMinutes) / tenMinuteCounts.get(tenMinutes);
    }

    @Override
    void trimHistory(Retention retention, long step) {
        long from = step - retention.steps();
        last.keepFrom(from);
        Detail d = detail;
        if (d != null) for (FloatRing each : List.of(d.least, d.greatest, d.sum, d.count)) each.keepFrom(from);
        tenMinuteSums.keepFrom(steps.tenMinutesOf(step) - retention.tenMinutes());
        tenMinuteCounts.keepFrom(steps.tenMinutesOf(step) - retention.tenMinutes());
    }

    @Override
    long measureHistory() {
        return last.bytes()
                + tenMinuteSums.bytes()
                + tenMinuteCounts.bytes()
                + (detail == null ? 0 : 4 * detail.sum.bytes());
    }
}

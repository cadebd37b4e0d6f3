package dev.attune.signals.series;

import org.jspecify.annotations.Nullable;

/** A counter, stored as the increase in each step. Samples may be cumulative totals or deltas. */
final class CounterSeries extends Series {
    private final FloatRing increases;
    private final FloatRing tenMinutes;
    private final boolean totals;
    /** Null until the series gets a sample of its own. */
    private @Nullable Increments increments;

    CounterSeries(SeriesId id, Steps steps, boolean totals) {
        super(id, steps);
        this.totals = totals;
        increases = new FloatRing(Steps.FINE_STEPS);
        tenMinutes = new FloatRing(Steps.TEN_MINUTES);
    }

    /** Creates a read-only view of a histogram's counts or sums. */
    CounterSeries(SeriesId id, Series histogram, FloatRing increases, FloatRing tenMinutes) {
        super(id, histogram);
        this.totals = false;
        this.increases = increases;
        this.tenMinutes = tenMinutes;
    }

    @Override
    boolean takes(Sample sample) {
        return totals ? sample instanceof Sample.Total : sample instanceof Sample.Increase;
    }

    @Override
    boolean takesOlder() {
        return false;
    }

    @Override
    void add(Sample sample, long step, boolean newer) {
        if (increments == null) increments = new Increments.Plain();
        addIncrease(step, increments.readCounter(sample));
    }

    /** Ignores NaN. */
    void addIncrease(long step, double increase) {
        if (Double.isNaN(increase)) return;
        increases.add(step, (float) increase);
        tenMinutes.add(steps.tenMinutesOf(step), (float) increase);
    }

    @Override
    boolean observed(long step) {
        return !Float.isNaN(increases.get(step));
    }

    @Override
    double value(long step) {
        return increases.get(step);
    }

    @Override
    double tenMinutes(long at) {
        return tenMinutes.get(at);
    }

    @Override
    void trimHistory(Retention retention, long step) {
        increases.keepFrom(step - retention.steps());
        tenMinutes.keepFrom(steps.tenMinutesOf(step) - retention.tenMinutes());
    }

    @Override
    long measureHistory() {
        return increases.bytes() + tenMinutes.bytes() + (increments == null ? 0 : increments.bytes());
    }
}

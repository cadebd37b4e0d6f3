package dev.attune.tuning.signal;

/** A counter, stored as the increase in each step. Samples may be cumulative totals or deltas. */
final class CounterSeries extends Series {
    private final FloatRing increases = new FloatRing(Steps.FINE_STEPS);
    private final FloatRing tenMinutes = new FloatRing(Steps.TEN_MINUTES);
    private final boolean totals;
    private double total = Double.NaN;

    CounterSeries(SeriesId id, Steps steps, boolean totals) {
        super(id, steps);
        this.totals = totals;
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
    SampleOutcome add(Sample sample, long step, boolean newer) {
        double increase = sample instanceof Sample.Increase delta ? delta.value() : sinceBefore((Sample.Total) sample);
        // The first total has no increase, because it is unknown when the counter started.
        if (Double.isNaN(increase)) return SampleOutcome.KEPT;
        increases.add(step, (float) increase);
        tenMinutes.add(steps.tenMinutesOf(step), (float) increase);
        return SampleOutcome.KEPT;
    }

    /** Returns the increase since the previous total. After a counter reset, that is the whole total. */
    private double sinceBefore(Sample.Total sample) {
        double before = total;
        total = sample.value();
        if (Double.isNaN(before)) return Double.NaN;
        return total < before ? total : total - before;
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
    long bytes() {
        return increases.bytes() + tenMinutes.bytes();
    }
}

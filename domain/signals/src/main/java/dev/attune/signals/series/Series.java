package dev.attune.signals.series;

import java.util.Arrays;

/** One stored time series. Tracks which steps have samples, and how long a value stays valid. */
abstract class Series {
    private static final int GAPS = 5;
    private static final int STEP_ENDS = 16;
    private static final long[] NO_ENDS = {};
    private static final int VALID_STEPS_MIN = 3;
    private static final long VALID_MILLIS_MAX = 300_000;

    /** This object, its id and its entry in the index. */
    private static final int BASE_BYTES = 200;

    /** What a series is retained for. */
    enum Role {
        PLAIN,
        /** Some requests of an instance, which are also counted in a total. */
        ROUTE,
        /** The requests of an instance with one status, or its log lines of one level. */
        TOTAL
    }

    final SeriesId id;
    final Steps steps;
    Role role = Role.PLAIN;

    /** Whether the store has removed this series. */
    boolean removed;

    /** Whether samples arrived before the store began to keep this series. */
    boolean existedUnstored;

    /** Whether a policy or a guard reads this series. */
    boolean needed;

    private final int[] gaps;
    // The time of the last sample in each of the newest steps, by step modulo the length. Empty for a gauge, which has
    // no rate.
    private long[] stepEnds = NO_ENDS;
    private int gapCount;
    private long firstAtMillis = Long.MIN_VALUE;
    private long lastAtMillis = Long.MIN_VALUE;
    private long lastStep = Long.MIN_VALUE;
    // The series has no values after this step.
    private long endedStep = Long.MAX_VALUE;
    private long retainedFromStep = Long.MIN_VALUE;

    Series(SeriesId id, Steps steps) {
        this.steps = steps;
        this.id = id;
        this.gaps = new int[GAPS];
    }

    /** Creates a read-only view that has the timing of another series. */
    Series(SeriesId id, Series source) {
        this.steps = source.steps;
        this.id = id;
        role = source.role;
        existedUnstored = source.existedUnstored;
        gaps = source.gaps;
        stepEnds = source.stepEnds;
        gapCount = source.gapCount;
        firstAtMillis = source.firstAtMillis;
        lastAtMillis = source.lastAtMillis;
        lastStep = source.lastStep;
        endedStep = source.endedStep;
        retainedFromStep = source.retainedFromStep;
    }

    /** Adds a sample whose timestamp has been validated. */
    final SampleOutcome accept(Sample sample) {
        if (!takes(sample)) return SampleOutcome.KIND;
        if (sample.endsSeries()) {
            end(steps.at(sample.atMillis()));
            return SampleOutcome.KEPT;
        }
        boolean newer = sample.atMillis() > lastAtMillis;
        if (!newer && (!takesOlder() || sample.atMillis() == lastAtMillis)) return SampleOutcome.DUPLICATE;
        long step = stepOf(sample.atMillis());
        add(sample, step, newer);
        noteSample(sample.atMillis(), step);
        return SampleOutcome.KEPT;
    }

    /** Notes a sample whose values the caller adds, and returns its step. The samples of one report count as one. */
    final long open(long atMillis) {
        long step = stepOfReport(atMillis);
        if (!isInLatestReport(atMillis)) noteSample(atMillis, step);
        return step;
    }

    final long stepOfReport(long atMillis) {
        return isInLatestReport(atMillis) ? lastStep : stepOf(atMillis);
    }

    private boolean isInLatestReport(long atMillis) {
        return lastAtMillis != Long.MIN_VALUE && steps.isSameReport(atMillis, lastAtMillis);
    }

    private void noteSample(long atMillis, long step) {
        if (firstAtMillis == Long.MIN_VALUE) firstAtMillis = atMillis;
        if (atMillis > lastAtMillis) {
            if (lastAtMillis != Long.MIN_VALUE)
                gaps[gapCount++ % GAPS] = (int) Math.min(Integer.MAX_VALUE, atMillis - lastAtMillis);
            lastAtMillis = atMillis;
            lastStep = step;
            if (stepEnds.length == 0 && !takesOlder()) stepEnds = new long[STEP_ENDS];
            if (stepEnds.length > 0) stepEnds[Math.floorMod(step, STEP_ENDS)] = lastAtMillis;
        }
        endedStep = Long.MAX_VALUE;
    }

    /**
     * Assigns a sample that only just misses its step to that step. Otherwise an application that reports once per
     * step, close to the boundary, would keep leaving some steps empty and filling others twice.
     */
    private long stepOf(long atMillis) {
        long step = steps.at(atMillis);
        long justLateMillis = steps.millis() / 4;
        boolean skips = step == lastStep + 2 && atMillis - lastAtMillis <= steps.millis() + justLateMillis;
        return skips ? steps.at(atMillis - justLateMillis) : step;
    }

    abstract boolean takes(Sample sample);

    /** Returns whether out-of-order samples are accepted. */
    abstract boolean takesOlder();

    abstract void add(Sample sample, long step, boolean newer);

    /** Returns whether the step has a sample. */
    abstract boolean observed(long step);

    /** Returns a gauge's value, a counter's increase or a histogram's count in the step; NaN if there is none. */
    abstract double value(long step);

    /** Returns the sum of the step's observations, or else its value. */
    double sum(long step) {
        return value(step);
    }

    /** Returns the minimum within the step. */
    double least(long step) {
        return value(step);
    }

    /** Returns the maximum within the step. */
    double greatest(long step) {
        return value(step);
    }

    /**
     * Returns the aggregate of a ten-minute period, numbered from the epoch: a counter's increase, or else the mean.
     */
    abstract double tenMinutes(long tenMinutes);

    /** Ends the series: it has no value after {@code step}. */
    final void end(long step) {
        endedStep = step;
    }

    final boolean endedBy(long step) {
        return step > endedStep;
    }

    /** Returns the time of the first accepted sample. */
    final long firstAtMillis() {
        return firstAtMillis;
    }

    final long lastAtMillis() {
        return lastAtMillis;
    }

    /** Returns the time of the last sample in the steps {@code first..last}; 0 without one, or if they are not among the newest. */
    final long findLastSampleMillis(long first, long last) {
        if (stepEnds.length == 0 || first <= lastStep - STEP_ENDS) return 0;
        for (long step = Math.min(last, lastStep); step >= first; step--) {
            long millis = stepEnds[Math.floorMod(step, STEP_ENDS)];
            if (millis >= step * steps.millis()) return millis;
        }
        return 0;
    }

    /** Returns the usual interval between samples: the median of the last few. */
    final long intervalMillis() {
        int known = Math.min(gapCount, GAPS);
        if (known == 0) return steps.millis();
        int[] sorted = Arrays.copyOf(gaps, known);
        Arrays.sort(sorted);
        return Math.max(1, sorted[known / 2]);
    }

    /** Returns for how many steps a value stays valid without a new sample. */
    final int validSteps() {
        long millis = Math.min(VALID_MILLIS_MAX, Math.max(steps.times(VALID_STEPS_MIN), 3 * intervalMillis()));
        return (int) (millis / steps.millis());
    }

    /**
     * Returns the observed share of {@code first..last}. If samples come every n steps, each covers n steps.
     *
     * @param usableFrom earlier steps count as not observed
     */
    final double coverage(long first, long last, long usableFrom) {
        long count = last - first + 1;
        long observed = countObservedSteps(Math.max(first, usableFrom), Math.min(last, endedStep));
        double fills = Math.max(1.0, (double) intervalMillis() / steps.millis());
        return Math.min(1.0, observed * fills / count);
    }

    final long oldestRetainedStep() {
        return lastStep == Long.MIN_VALUE ? lastStep : Math.max(retainedFromStep, lastStep - Steps.FINE_STEPS + 1);
    }

    /** Estimates the memory of this series, without its labels. */
    final long bytes() {
        return BASE_BYTES + (long) Long.BYTES * stepEnds.length + measureHistory();
    }

    abstract long measureHistory();

    /** Removes the history that is older than a retention, counted back from a step. */
    final void trim(Retention retention, long step) {
        retainedFromStep = Math.max(retainedFromStep, step - retention.steps());
        trimHistory(retention, step);
    }

    abstract void trimHistory(Retention retention, long step);

    /** Returns how many of the steps have data. Visits only the retained steps, however long the window is. */
    final long countObservedSteps(long first, long last) {
        if (lastStep == Long.MIN_VALUE) return 0;
        long observed = 0;
        for (long step = Math.max(first, lastStep - Steps.FINE_STEPS); step <= Math.min(last, lastStep + 1); step++)
            if (observed(step)) observed++;
        return observed;
    }
}

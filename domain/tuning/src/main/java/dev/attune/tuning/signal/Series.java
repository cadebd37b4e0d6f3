package dev.attune.tuning.signal;

import com.datadoghq.sketch.ddsketch.DDSketch;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One stored time series. Tracks which steps have samples, and how long a value stays valid. */
abstract class Series {
    private static final int GAPS = 5;
    private static final int STEP_ENDS = 16;
    private static final int VALID_STEPS_MIN = 3;
    private static final long VALID_MILLIS_MAX = 300_000;

    final SeriesId id;
    final Steps steps;

    /** Whether samples arrived before the store began to keep this series. */
    boolean existedUnstored;

    /** Whether a policy or a guard reads this series. */
    boolean needed;

    private final long[] gaps = new long[GAPS];
    // The time of the last sample in each of the newest steps, by step modulo the length.
    private final long[] stepEnds = new long[STEP_ENDS];
    private int gapCount;
    private long firstAtMillis = Long.MIN_VALUE;
    private long lastAtMillis = Long.MIN_VALUE;
    private long lastStep = Long.MIN_VALUE;
    // The series has no values after this step.
    private long endedStep = Long.MAX_VALUE;

    Series(SeriesId id, Steps steps) {
        this.steps = steps;
        this.id = id;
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
        SampleOutcome admission = add(sample, step, newer);
        if (admission != SampleOutcome.KEPT) return admission;
        if (firstAtMillis == Long.MIN_VALUE) firstAtMillis = sample.atMillis();
        if (newer) {
            if (lastAtMillis != Long.MIN_VALUE) gaps[gapCount++ % GAPS] = sample.atMillis() - lastAtMillis;
            lastAtMillis = sample.atMillis();
            lastStep = step;
            stepEnds[Math.floorMod(step, STEP_ENDS)] = lastAtMillis;
        }
        endedStep = Long.MAX_VALUE;
        return SampleOutcome.KEPT;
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

    abstract SampleOutcome add(Sample sample, long step, boolean newer);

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

    /** Returns the histogram of the step; null if there is none. */
    @Nullable DDSketch sketch(long step) {
        return null;
    }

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
        if (first <= lastStep - STEP_ENDS) return 0;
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
        long[] sorted = Arrays.copyOf(gaps, known);
        Arrays.sort(sorted);
        return Math.max(1, sorted[known / 2]);
    }

    /** Returns for how many steps a value stays valid without a new sample. */
    final int validSteps() {
        long millis = Math.min(VALID_MILLIS_MAX, Math.max(steps.times(VALID_STEPS_MIN), 3 * intervalMillis()));
        return (int) (millis / steps.millis());
    }

    /** Returns the observed share of {@code first..last}. If samples come every n steps, each covers n steps. */
    final double coverage(long first, long last) {
        long count = last - first + 1;
        long observed = countObservedSteps(first, Math.min(last, endedStep));
        double fills = Math.max(1.0, (double) intervalMillis() / steps.millis());
        return Math.min(1.0, observed * fills / count);
    }

    /** Returns how many steps are retained at full resolution. */
    int retainedSteps() {
        return Steps.FINE_STEPS;
    }

    final long oldestRetainedStep() {
        return lastStep == Long.MIN_VALUE ? lastStep : lastStep - retainedSteps() + 1;
    }

    /** Estimates the memory of the recorded values. */
    abstract long bytes();

    /** Drops all but the newest steps, if that frees much memory. */
    void keepNewest(int count) {}

    /** Returns how many of the steps have data. Visits only the retained steps, however long the window is. */
    final long countObservedSteps(long first, long last) {
        if (lastStep == Long.MIN_VALUE) return 0;
        long observed = 0;
        for (long step = Math.max(first, lastStep - Steps.FINE_STEPS); step <= Math.min(last, lastStep + 1); step++)
            if (observed(step)) observed++;
        return observed;
    }
}

package dev.attune.signals.statistic;

import java.util.ArrayList;
import java.util.List;

/**
 * The usual value at a time of day: the median and the median absolute deviation of the same ten minutes on up to
 * fourteen previous days. With two full weeks of data, weekdays and weekends are treated separately.
 *
 * @param deviation the median absolute deviation, scaled to be comparable with a standard deviation
 * @param days the number of days that were used
 */
public record SeasonalBaseline(double median, double deviation, int days) {
    /** The number of previous days that are considered. */
    public static final int DAYS = 14;

    /**
     * Returns the baseline for a day.
     *
     * @param day days since the epoch, UTC
     * @param before the value on each previous day, newest first; NaN for a day without one
     */
    public static SeasonalBaseline of(long day, double[] before) {
        List<Double> all = new ArrayList<>();
        List<Double> alike = new ArrayList<>();
        for (int i = 0; i < Math.min(DAYS, before.length); i++) {
            if (Double.isNaN(before[i])) continue;
            all.add(before[i]);
            if (isWeekend(day - 1 - i) == isWeekend(day)) alike.add(before[i]);
        }
        List<Double> used = all.size() == DAYS ? alike : all;
        double[] values = used.stream().mapToDouble(Double::doubleValue).toArray();
        return new SeasonalBaseline(
                Moments.median(values), Moments.MAD_TO_SIGMA * Moments.medianAbsoluteDeviation(values), values.length);
    }

    /** Returns by how many deviations {@code value} exceeds the median; NaN with fewer than two days of data. */
    public double score(double value) {
        if (days < 2) return Double.NaN;
        return (value - median) / Math.max(deviation, 1e-9 * Math.max(1, Math.abs(median)));
    }

    // Day 0 was a Thursday.
    private static boolean isWeekend(long day) {
        long weekday = Math.floorMod(day, 7L);
        return weekday == 2 || weekday == 3;
    }
}

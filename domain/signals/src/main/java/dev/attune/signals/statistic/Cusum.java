package dev.attune.signals.statistic;

/**
 * The one-sided cumulative sum (Page 1954): {@code S = max(0, S + z - k)}, an alarm once {@code S >= h}. Expects
 * independent standardised points; on raw autocorrelated ones it raises many false alarms, so whiten them with {@link
 * Ar1} first.
 *
 * @param k the slack, in standard deviations
 * @param h the threshold, in standard deviations
 */
public record Cusum(double k, double h) {
    /** Raises a false alarm about every 12,000 independent points, and detects a one-sigma shift after about 17. */
    public static final Cusum STANDARD = new Cusum(0.5, 8);

    /** Returns the index of the first point at which an upward shift is detected; -1 if there is none. */
    public int firstAlarm(double[] standardised) {
        double sum = 0;
        for (int t = 0; t < standardised.length; t++) {
            sum = Math.max(0, sum + standardised[t] - k);
            if (sum >= h) return t;
        }
        return -1;
    }
}

package dev.attune.tuning.policy;

import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.Points;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongToDoubleFunction;

/**
 * The relative change of a group's reward against the time just before a trial. There is no control group, so a change of the load
 * is part of it. Both numbers are NaN if too little is known.
 *
 * @param change 0.1 for 10% more
 * @param standardError estimated from the differences between adjacent windows
 */
public record RewardShift(double change, double standardError) {
    private static final int BEFORE_MAX = 4;
    private static final int PAIRS_MIN = 2;
    private static final double ERRORS = 2;
    private static final double CHANGE_MIN = 0.01;

    /**
     * Measures the shift.
     *
     * @param reward returns the group's mean reward in the window that ends at a time
     * @param before the ends of undisturbed windows, newest first
     */
    static RewardShift measure(LongToDoubleFunction reward, List<Long> before, List<Long> after, long pointMillis) {
        double[] earlier = before.stream().mapToDouble(reward::applyAsDouble).toArray();
        List<Double> differences = new ArrayList<>();
        int recent = Math.min(1, earlier.length);
        for (int k = 1; k < earlier.length; k++) {
            if (before.get(k - 1) - before.get(k) != pointMillis) continue;
            // Older windows may be from before an earlier win, so they show the noise but not the level.
            if (recent == k && k < BEFORE_MAX) recent++;
            double difference = Math.abs(earlier[k] - earlier[k - 1]);
            if (!Double.isNaN(difference)) differences.add(difference);
        }
        double[] then = Points.known(Arrays.copyOf(earlier, recent));
        double[] now =
                Points.known(after.stream().mapToDouble(reward::applyAsDouble).toArray());
        // A fall of the load before the trial must not be blamed on the trial.
        double level = then.length == 0 ? 0 : Math.min(then[0], Moments.mean(then));
        if (level == 0 || now.length == 0 || differences.size() < PAIRS_MIN)
            return new RewardShift(Double.NaN, Double.NaN);
        double size = Math.abs(level);
        double sigma = Moments.MAD_TO_SIGMA
                * Moments.median(differences.stream().mapToDouble(each -> each).toArray())
                / StrictMath.sqrt(2);
        return new RewardShift(
                (Moments.mean(now) - level) / size,
                sigma / size * StrictMath.sqrt(1.0 / then.length + 1.0 / now.length));
    }

    /** Returns whether the reward fell by more than the noise explains. */
    boolean hasFallen() {
        return change < -Math.max(CHANGE_MIN, ERRORS * standardError);
    }

    /** Returns whether the reward did not rise, although a gain of {@code promised} would have shown above the noise. */
    public boolean refutes(double promised) {
        return change <= 0 && change + ERRORS * standardError < promised;
    }
}

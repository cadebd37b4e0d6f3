package dev.attune.signals.statistic;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Estimates how much the canaries changed, from as few as three points. Each instance is compared with its own history if there is
 * one, and the change of the baseline is subtracted. Without history, the canaries are compared with the upper quartile of the
 * baseline, because healthy instances differ. Levels are medians, and the noise comes from successive differences, so that a
 * pause or a warm-up has little influence.
 *
 * @param error the standard error of {@code shift}
 * @param freedom the degrees of freedom of {@code error}
 * @param points the most points that a canary has after the change
 */
public record InstanceShift(double shift, double error, int freedom, int points, boolean hasHistory) {
    private static final int POINTS_MIN = 3;
    private static final double UPPER_QUARTILE = 0.75;
    /** The standard error of a median of a few normal values, per mean absolute difference and for one value. */
    private static final double ERROR_PER_DIFFERENCE = 1.05;

    /** A difference counts as at most this multiple of the median one. */
    private static final double OUTLIER_FACTOR = 4;

    private static final double ERROR_MIN = 0.01;

    /** The known points of one instance, larger being worse. */
    public record Observed(double[] before, double[] after) {}

    /** Returns nothing if too few canaries have data, or if there is neither a baseline nor a history. */
    public static Optional<InstanceShift> estimate(List<Observed> canaries, List<Observed> baseline) {
        List<Observed> changed = select(canaries, false);
        List<Observed> others = select(baseline, false);
        if (changed.isEmpty() || changed.size() * 2 < canaries.size() || (others.isEmpty() && !baseline.isEmpty()))
            return Optional.empty();
        boolean history = !select(changed, true).isEmpty()
                && (others.isEmpty() || !select(others, true).isEmpty());
        if (!history && others.isEmpty()) return Optional.empty();
        InstanceShift found = compare(select(changed, history), select(others, history), history);
        if (!history || others.isEmpty()) return Optional.of(found);
        // A baseline that recovers from slow requests does not make the canaries worse.
        double worse =
                Math.max(compare(select(changed, true), List.of(), true).shift, compare(changed, others, false).shift);
        return Optional.of(
                new InstanceShift(Math.min(found.shift, worse), found.error, found.freedom, found.points, true));
    }

    private static InstanceShift compare(List<Observed> canaries, List<Observed> baseline, boolean history) {
        double reference =
                baseline.isEmpty() ? 0 : Moments.quantile(levels(baseline, history), history ? 0.5 : UPPER_QUARTILE);
        double[] differences = Stream.concat(canaries.stream(), baseline.stream())
                .flatMap(each -> Stream.of(each.before, each.after))
                .flatMapToDouble(points ->
                        IntStream.range(1, points.length).mapToDouble(i -> Math.abs(points[i] - points[i - 1])))
                .toArray();
        double cap = OUTLIER_FACTOR * Moments.median(differences);
        double error = ERROR_PER_DIFFERENCE
                * Arrays.stream(differences)
                        .map(each -> Math.min(cap, each))
                        .average()
                        .orElseThrow()
                * StrictMath.sqrt(varianceFactor(canaries, history) + varianceFactor(baseline, history));
        return new InstanceShift(
                Moments.mean(levels(canaries, history)) - reference,
                Math.max(Math.max(ERROR_MIN, error), measureInstability(baseline)),
                differences.length,
                canaries.stream().mapToInt(each -> each.after.length).max().orElse(0),
                history);
    }

    /**
     * Returns how far a level would move with one point more on either side. An incident that fills half of the time tips the median
     * of one instance before that of another.
     */
    private static double measureInstability(List<Observed> group) {
        return group.stream()
                .mapToDouble(each -> {
                    double[] sorted = Arrays.stream(each.after).sorted().toArray();
                    return (sorted[sorted.length / 2 + 1] - sorted[(sorted.length - 1) / 2 - 1]) / 2;
                })
                .average()
                .orElse(0);
    }

    /** Returns whether a one-sided t-test at the level {@code alpha} finds the shift larger than {@code allowed}. */
    public boolean exceeds(double allowed, double alpha) {
        double t = (shift - allowed) / error;
        return t > 0
                && LogBeta.logRegularized(freedom / (freedom + t * t), freedom / 2.0, 0.5) < StrictMath.log(2 * alpha);
    }

    /** Returns the instances of a group that have enough points to be part of this estimate. */
    public List<Observed> selectCompared(List<Observed> group) {
        return select(group, hasHistory);
    }

    private static List<Observed> select(List<Observed> group, boolean history) {
        return group.stream()
                .filter(each -> each.after.length >= POINTS_MIN && (!history || each.before.length >= POINTS_MIN))
                .toList();
    }

    private static double[] levels(List<Observed> group, boolean history) {
        return group.stream()
                .mapToDouble(each -> Moments.median(each.after) - (history ? Moments.median(each.before) : 0))
                .toArray();
    }

    private static double varianceFactor(List<Observed> group, boolean history) {
        return group.stream()
                .mapToDouble(each -> (1.0 / each.after.length + (history ? 1.0 / each.before.length : 0))
                        / group.size()
                        / group.size())
                .sum();
    }
}

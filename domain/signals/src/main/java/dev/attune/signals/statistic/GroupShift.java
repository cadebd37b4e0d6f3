package dev.attune.signals.statistic;

import java.util.List;

/**
 * Compares two groups of instances that have no history, as after a change of leader. Without history, a permanent difference
 * between instances cannot be subtracted. The spread between the instances of one group is therefore added to the variance,
 * so this test needs a larger shift than {@link SequentialShift}.
 */
public final class GroupShift {
    private GroupShift() {}

    /** Returns whether the differences before a change are too few for {@link SequentialShift}. */
    public static boolean isNeeded(double[] before) {
        return Points.known(before).length < SequentialShift.POINTS_BEFORE_MIN;
    }

    /**
     * Tests whether {@code group} is worse than {@code other}.
     *
     * @param group the points of each instance, larger being worse; NaN for an unknown point
     * @param spreadMin the standard deviation by which instances are assumed to differ at least
     * @param allowed how much worse is still allowed
     * @param alpha the probability of a false alarm over all checks, 0..1
     */
    public static SequentialShift test(
            List<double[]> group, List<double[]> other, double spreadMin, double allowed, double alpha) {
        Summary a = Summary.of(group);
        Summary b = Summary.of(other);
        if (a.instances == 0 || b.instances == 0) return SequentialShift.nothing(0);
        int freedom = a.instances + b.instances - 2;
        // With one instance on each side, the spread cannot be measured.
        double between = freedom == 0
                ? 4 * spreadMin * spreadMin
                : Math.max(spreadMin * spreadMin, (a.squares + b.squares) / freedom);
        double variance = between / a.instances + between / b.instances + a.noise + b.noise;
        return SequentialShift.of(
                a.mean - b.mean,
                Math.max(SequentialShift.VARIANCE_MIN, variance),
                Math.min(a.points, b.points),
                allowed,
                alpha);
    }

    /**
     * One group.
     *
     * @param squares the sum of the squared deviations of the instances from {@code mean}
     * @param noise the variance of {@code mean} that is due to variation over time
     */
    private record Summary(int instances, int points, double mean, double squares, double noise) {
        static Summary of(List<double[]> group) {
            List<double[]> known = group.stream()
                    .map(Points::known)
                    .filter(each -> each.length >= SequentialShift.POINTS_MIN)
                    .toList();
            if (known.isEmpty()) return new Summary(0, 0, 0, 0, 0);
            double[] levels = known.stream().mapToDouble(Moments::median).toArray();
            double mean = Moments.mean(levels);
            double squares = 0;
            for (double level : levels) squares += (level - mean) * (level - mean);
            double noise = 0;
            int points = 0;
            for (double[] each : known) {
                noise += Moments.variance(each) / each.length;
                points = Math.max(points, each.length);
            }
            return new Summary(levels.length, points, mean, squares, noise / levels.length / levels.length);
        }
    }
}

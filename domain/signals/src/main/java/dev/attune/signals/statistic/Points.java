package dev.attune.signals.statistic;

import java.util.List;
import java.util.stream.DoubleStream;

/** Operations that make the time series of several instances comparable. NaN marks an unknown point. */
public final class Points {
    private static final double FAR = 6;

    /** The ratio of the standard deviation to the median absolute deviation for normal data. */
    private static final double NORMAL_PER_MAD = 1.4826;

    private Points() {}

    /** Returns the points that are not NaN. */
    public static double[] known(double[] points) {
        return DoubleStream.of(points).filter(each -> !Double.isNaN(each)).toArray();
    }

    /** Returns the natural logarithms; NaN for a point that is not positive. */
    public static double[] logarithms(double[] points) {
        return DoubleStream.of(points)
                .map(each -> each > 0 ? StrictMath.log(each) : Double.NaN)
                .toArray();
    }

    /**
     * Returns the mean over instances at each time, after subtracting each instance's own mean before the change.
     * Instances may therefore have different levels, and a gap in one of them does not move the mean.
     *
     * @param before each instance's points before the change
     * @param points each instance's points to average, in the same order
     */
    public static double[] centredMean(List<double[]> before, List<double[]> points) {
        if (before.size() != points.size())
            throw new IllegalArgumentException("instances: " + points.size() + " (expected: " + before.size() + ")");
        int length = points.stream().mapToInt(each -> each.length).min().orElse(0);
        double[] sums = new double[length];
        int[] counts = new int[length];
        for (int i = 0; i < points.size(); i++) {
            double own = Moments.mean(known(before.get(i)));
            if (Double.isNaN(own)) continue;
            for (int t = 0; t < length; t++) {
                double value = points.get(i)[t];
                if (Double.isNaN(value)) continue;
                sums[t] += value - own;
                counts[t]++;
            }
        }
        for (int t = 0; t < length; t++) sums[t] = counts[t] == 0 ? Double.NaN : sums[t] / counts[t];
        return sums;
    }

    /**
     * Clamps outliers. No result is further from the median of {@code before} or of {@code points} than six robust
     * standard deviations of {@code before}, or than {@code nearest} if that is larger. A single pause of one instance
     * then neither looks like a change nor hides one, while a shift of most points is preserved.
     *
     * @param before the points before the change
     * @param points the points to clamp
     * @param nearest the distance up to which a point is never clamped
     */
    public static double[] clampOutliers(double[] before, double[] points, double nearest) {
        double[] usual = known(before);
        double[] now = known(points);
        if (usual.length == 0 || now.length == 0) return points.clone();
        double far = Math.max(nearest, FAR * NORMAL_PER_MAD * Moments.medianAbsoluteDeviation(usual));
        if (far <= 0) return points.clone();
        double lowest = Math.min(Moments.median(usual), Moments.median(now)) - far;
        double highest = Math.max(Moments.median(usual), Moments.median(now)) + far;
        return DoubleStream.of(points)
                .map(each -> Double.isNaN(each) ? each : Math.max(lowest, Math.min(highest, each)))
                .toArray();
    }

    /** Returns {@code a - b} element by element, up to the length of the shorter array. */
    public static double[] difference(double[] a, double[] b) {
        double[] difference = new double[Math.min(a.length, b.length)];
        for (int t = 0; t < difference.length; t++) difference[t] = a[t] - b[t];
        return difference;
    }
}

package dev.attune.signals.statistic;

/**
 * A line fitted by ordinary least squares.
 *
 * @param intercept the value at x = 0
 */
public record LeastSquares(double slope, double intercept) {
    /** Fits a line. Needs at least two different values of x. */
    public static LeastSquares fit(double[] x, double[] y) {
        if (x.length != y.length || x.length < 2)
            throw new IllegalArgumentException("points: " + x.length + ", " + y.length + " (expected: equal, >= 2)");
        double meanX = Moments.mean(x);
        double meanY = Moments.mean(y);
        double xx = 0;
        double xy = 0;
        for (int i = 0; i < x.length; i++) {
            xx += (x[i] - meanX) * (x[i] - meanX);
            xy += (x[i] - meanX) * (y[i] - meanY);
        }
        if (xx <= 0) throw new IllegalArgumentException("x: all equal (expected: at least two values)");
        double slope = xy / xx;
        return new LeastSquares(slope, meanY - slope * meanX);
    }
}

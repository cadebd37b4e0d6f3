package dev.attune.signals.statistic;

/**
 * A first-order autoregressive model: {@code y(t) - mean = phi (y(t-1) - mean) + e(t)}. Detectors that expect
 * independent points are given the standardized residuals {@code e}.
 *
 * @param phi the lag-1 autocorrelation, 0..0.95
 * @param sigma the standard deviation of {@code e}
 */
public record Ar1(double mean, double phi, double sigma) {
    private static final double PHI_MAX = 0.95;

    /** Fits the model. Needs at least three points. */
    public static Ar1 fit(double[] points) {
        double mean = Moments.mean(points);
        double crossed = 0;
        double squared = 0;
        for (int t = 1; t < points.length; t++) {
            crossed += (points[t] - mean) * (points[t - 1] - mean);
            squared += (points[t - 1] - mean) * (points[t - 1] - mean);
        }
        double phi = squared <= 0 ? 0 : Math.max(0, Math.min(PHI_MAX, crossed / squared));
        double residuals = 0;
        for (int t = 1; t < points.length; t++) {
            double e = (points[t] - mean) - phi * (points[t - 1] - mean);
            residuals += e * e;
        }
        double sigma = StrictMath.sqrt(residuals / Math.max(1, points.length - 2));
        return new Ar1(mean, phi, Math.max(sigma, 1e-9 * Math.max(1, Math.abs(mean))));
    }

    /** Returns the standardized residuals of {@code points}, given the point that precedes them. */
    public double[] residuals(double before, double[] points) {
        double[] residuals = new double[points.length];
        double previous = before;
        for (int t = 0; t < points.length; t++) {
            residuals[t] = ((points[t] - mean) - phi * (previous - mean)) / sigma;
            previous = points[t];
        }
        return residuals;
    }
}

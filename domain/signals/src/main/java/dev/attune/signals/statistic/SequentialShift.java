package dev.attune.signals.statistic;

/**
 * Tests whether one group shifted against another by more than is allowed. The test may be repeated at any time. It is
 * a difference in differences with a mixture sequential probability ratio test (Robbins 1970; Johari, Koomen, Pekelis,
 * Walsh: Peeking at A/B tests, KDD 2017).
 *
 * <pre>
 * mu0 = mean(before)            v1 = max(var(before), 5 * var(means of blocks of 5 of before))
 * d   = mean(after) - mu0 - allowed        V = v1 / k + v1 / P
 * ln L = 1/2 ln(V / (V + tau^2)) + 1/2 d^2 tau^2 / (V (V + tau^2))
 * </pre>
 *
 * <p>{@code before} and {@code after} are the differences between the groups at each time, larger being worse. The
 * variance is estimated from {@code before} and inflated for autocorrelation, so the false alarm rate is only
 * approximately {@code alpha}.
 *
 * @param shift how much worse the group became compared with the other; the allowed shift is not subtracted
 * @param lower the shift's lower confidence bound, valid at any time
 * @param upper its upper bound
 * @param logLikelihoodRatio the evidence for a shift beyond the allowed one
 * @param points the number of points after the change
 * @param regression whether the evidence is sufficient
 */
public record SequentialShift(
        double shift, double lower, double upper, double logLikelihoodRatio, int points, boolean regression) {
    /** The spread of shifts that the mixture expects, in the unit of the points. */
    public static final double TAU = 0.2;

    /** The minimum number of points after the change to report a regression. */
    public static final int POINTS_MIN = 3;

    private static final int BLOCK = 5;

    /** The minimum number of points before the change to run the test. */
    static final int POINTS_BEFORE_MIN = 2 * BLOCK;

    static final double VARIANCE_MIN = 1e-8;

    /**
     * Runs the test.
     *
     * @param before the differences before the change; NaN for an unknown point
     * @param after the differences after the change; NaN for an unknown point
     * @param allowed the largest acceptable shift
     * @param alpha the probability of a false alarm over all checks, 0..1
     */
    public static SequentialShift test(double[] before, double[] after, double allowed, double alpha) {
        double[] pre = Points.known(before);
        double[] post = Points.known(after);
        if (pre.length < POINTS_BEFORE_MIN || post.length == 0) return nothing(post.length);
        double blocks = BLOCK * Moments.variance(Moments.blockMeans(pre, BLOCK));
        double v1 = Math.max(VARIANCE_MIN, Math.max(Moments.variance(pre), blocks));
        double v = v1 / post.length + v1 / pre.length;
        return of(Moments.mean(post) - Moments.mean(pre), v, post.length, allowed, alpha);
    }

    /** Returns the result for insufficient data. */
    static SequentialShift nothing(int points) {
        return new SequentialShift(0, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, 0, points, false);
    }

    /**
     * Returns the test result for an estimated shift.
     *
     * @param v the variance of the estimate
     * @param points the number of points after the change
     */
    static SequentialShift of(double shift, double v, int points, double allowed, double alpha) {
        double beyond = shift - allowed;
        double tau2 = TAU * TAU;
        double evidence = 0.5 * StrictMath.log(v / (v + tau2)) + 0.5 * beyond * beyond * tau2 / (v * (v + tau2));
        double width = StrictMath.sqrt(
                v * (v + tau2) / tau2 * (2 * StrictMath.log(1 / alpha) + StrictMath.log((v + tau2) / v)));
        boolean regression = points >= POINTS_MIN && beyond > 0 && evidence >= StrictMath.log(1 / alpha);
        return new SequentialShift(shift, shift - width, shift + width, evidence, points, regression);
    }

    SequentialShift withoutRegression() {
        return new SequentialShift(shift, lower, upper, logLikelihoodRatio, points, false);
    }
}

package dev.attune.signals.statistic;

/**
 * Tests whether one group shifted abruptly against another by more than is allowed. This is the hypothesis of
 * {@link SequentialShift}, tested on what each point adds to the previous one. When instances drift, the last point
 * before the change predicts the next one much better than the mean does, so a sudden shift is detected earlier. It
 * appears fully in the first residual, and in later ones to the extent that the drift would have reverted it.
 *
 * <p>The step is estimated by generalized least squares on an autocorrelated series (Prais and Winsten 1954), and
 * tested with the mixture of {@link SequentialShift}. {@code phi} and the residual variance come from the points before
 * the change:
 *
 * <pre>
 * u(t) = y(t) - mu0 - phi^g (y(s) - mu0)       s is the previous known point, g points earlier
 * u(t) = step * x(t) + noise                   x = 1 for the first point after the change, else 1 - phi^g
 * variance of the noise: sigma^2 (1 - phi^2g) / (1 - phi^2)
 * </pre>
 *
 * <p>The test cannot show that a change is harmless, because it underestimates a gradual shift. Most points after the
 * change must also show the shift, so the first one alone proves nothing.
 *
 * <p>Either this test or the comparison of means fails a release, so each gets half of the significance level. An instance's first minute
 * is ignored, because a JVM's warm-up looks like a regression.
 */
public final class SuddenShift {
    private SuddenShift() {}

    /**
     * Runs the test.
     *
     * @param before the differences before the change, larger being worse; NaN for an unknown point
     * @param after the differences after the change; NaN for an unknown point
     * @param gap the distance in points from the last point before the change to the first after it; 1 if adjacent
     * @param allowed the largest acceptable shift
     * @param alpha the probability of a false alarm over all checks, 0..1
     */
    public static SequentialShift test(double[] before, double[] after, double gap, double allowed, double alpha) {
        double[] pre = Points.known(before);
        double[] post = Points.known(after);
        if (pre.length < SequentialShift.POINTS_BEFORE_MIN || post.length == 0)
            return SequentialShift.nothing(post.length);
        Ar1 drift = Ar1.fit(pre);
        double mean = drift.mean();
        double squared = drift.phi() * drift.phi();
        double last = pre[pre.length - 1] - mean;
        double distance = gap + unknownAtEnd(before);
        double information = 0;
        double explained = 0;
        double ofMean = 0;
        boolean first = true;
        for (double each : after) {
            if (Double.isNaN(each)) {
                distance++;
                continue;
            }
            double kept = StrictMath.pow(drift.phi(), distance);
            double weight = (1 - squared) / (1 - kept * kept);
            double step = first ? 1 : 1 - kept;
            double residual = each - mean - kept * last;
            information += weight * step * step;
            explained += weight * step * residual;
            ofMean += weight * step * (1 - kept);
            last = each - mean;
            distance = 1;
            first = false;
        }
        double variance = Math.max(SequentialShift.VARIANCE_MIN, drift.sigma() * drift.sigma());
        double ofMeanVariance = variance / ((1 - drift.phi()) * (1 - drift.phi())) / pre.length;
        double share = ofMean / information;
        double v = variance / information + share * share * ofMeanVariance;
        SequentialShift shift = SequentialShift.of(explained / information, v, post.length, allowed, alpha);
        boolean shown = Moments.median(post) - Moments.median(pre) > allowed;
        return shown ? shift : shift.withoutRegression();
    }

    private static int unknownAtEnd(double[] points) {
        int unknown = 0;
        while (unknown < points.length && Double.isNaN(points[points.length - 1 - unknown])) unknown++;
        return unknown;
    }
}

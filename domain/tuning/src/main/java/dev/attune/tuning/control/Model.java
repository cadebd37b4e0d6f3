package dev.attune.tuning.control;

import dev.attune.signals.statistic.LeastSquares;
import dev.attune.signals.statistic.Moments;
import java.util.ArrayList;
import java.util.List;

/**
 * A typed or profiled gain, which is the first estimate of a goal's model.
 *
 * @param gain signed: how much the metric moves per unit of the key; in log space its elasticity
 * @param error how many times the true gain may differ (the delta of SmartConf), at least 1
 * @param noise the metric's relative standard deviation while nothing changes
 * @param delayTicks the number of ticks until a move shows in the metric
 */
public record Model(double gain, double error, double noise, int delayTicks) {
    /** The error of a typed gain. */
    public static final double ERROR_MIN = 4;

    private static final double SPEARMAN_MIN = 0.8;

    public Model {
        if (gain == 0 || !Double.isFinite(gain))
            throw new IllegalArgumentException("gain: " + gain + " (expected: finite, not 0)");
        if (!(error >= 1)) throw new IllegalArgumentException("error: " + error + " (expected: >= 1)");
        if (!(noise >= 0)) throw new IllegalArgumentException("noise: " + noise + " (expected: >= 0)");
        if (delayTicks < 0 || delayTicks > 100)
            throw new IllegalArgumentException("delayTicks: " + delayTicks + " (expected: 0..100)");
    }

    /** Returns the safety margin of a hard goal, as a share of the goal: three standard deviations, at least 3%. */
    public double margin() {
        return Math.max(3 * noise, 0.03);
    }

    /**
     * The measurements at one value of the key.
     *
     * @param key the value of the key
     * @param metric the values of the metric, one per window
     */
    public record Sample(double key, double[] metric) {
        public Sample {
            metric = metric.clone();
        }
    }

    /**
     * A model from a profile.
     *
     * @param model the model
     * @param r2 the share of the metric's variance that it explains
     * @param spearman how monotonic the metric is in the key, -1..1
     */
    public record Profile(Model model, double r2, double spearman) {}

    /**
     * Fits a model by least squares. As in SmartConf, its error is {@code 1 + mean(3 sigma / mean)} over the settings.
     *
     * @param log whether to fit the logarithms of the key and the metric
     * @throws IllegalArgumentException with fewer than four settings, or if the metric does not correlate with the key
     */
    public static Profile fit(List<Sample> samples, boolean log, int delayTicks) {
        if (samples.size() < 4) throw new IllegalArgumentException("settings: " + samples.size() + " (expected: >= 4)");
        List<double[]> points = new ArrayList<>();
        double noise = 0;
        for (Sample sample : samples) {
            double mean = Moments.mean(sample.metric());
            noise += Moments.standardDeviation(sample.metric()) / Math.abs(mean) / samples.size();
            for (double metric : sample.metric())
                points.add(
                        log
                                ? new double[] {StrictMath.log(sample.key()), StrictMath.log(metric)}
                                : new double[] {sample.key(), metric});
        }
        double[] x = points.stream().mapToDouble(each -> each[0]).toArray();
        double[] y = points.stream().mapToDouble(each -> each[1]).toArray();
        double spearman = LeastSquares.spearman(x, y);
        if (Math.abs(spearman) < SPEARMAN_MIN)
            throw new IllegalArgumentException("the metric is not controllable by this key: rank correlation "
                    + Math.round(Math.abs(spearman) * 100) / 100.0 + " (expected: >= 0.8)");
        LeastSquares line = LeastSquares.fit(x, y);
        Model model = new Model(line.slope(), 1 + 3 * noise, noise, delayTicks);
        return new Profile(model, line.r2(), spearman);
    }
}

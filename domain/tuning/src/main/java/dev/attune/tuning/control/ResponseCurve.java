package dev.attune.tuning.control;

import dev.attune.signals.statistic.LeastSquares;
import java.util.List;

/**
 * The learned response of a goal's metric to its key: a power law through the latest measurement.
 *
 * <pre>
 *   metric(to) = metric(from) * (to / from) ^ elasticity
 * </pre>
 *
 * <p>The load scales the metric and leaves the elasticity alone, so a curve stays valid when the load changes. Near zero the
 * logarithms become linear (asinh), so that keys and metrics may be zero or negative.
 *
 * @param elasticity the percentage by which the metric changes when the key rises by 1%
 * @param keyUnit the size below which the key's scale is linear
 * @param metricUnit the size below which the metric's scale is linear
 */
record ResponseCurve(double elasticity, double keyUnit, double metricUnit) {
    private static final double ELASTICITY_MIN = 0.001;
    private static final double ELASTICITY_MAX = 20;

    /** One move changes the estimate by at most this factor, because the load may have changed during the move. */
    private static final double UPDATE_FACTOR_MAX = 4;

    /** The variance of a difference is twice that of the noise, and the estimate is assumed to be right within a quarter. */
    private static final double NOISE_DOUBT = 2 * 4 * 4;

    /** Returns a curve with the units of a goal and its key. */
    static ResponseCurve of(double elasticity, double goal, double step) {
        return new ResponseCurve(elasticity, step / 2, goal == 0 ? 0.5 : Math.abs(goal) / 50);
    }

    /** Returns the curve whose slope is {@code gain} at a measured point. */
    ResponseCurve withGain(double gain, double key, double metric) {
        return withElasticity(gain * StrictMath.hypot(key, keyUnit) / StrictMath.hypot(metric, metricUnit));
    }

    /** Returns the metric that is expected at {@code to}, if it is {@code metric} at {@code from}. */
    double predict(double from, double metric, double to) {
        return metricUnit * StrictMath.sinh(asinh(metric / metricUnit) + elasticity * keyChange(from, to));
    }

    /** Returns the value of the key that is expected to cover a share of the way from {@code metric} to {@code aim}. */
    double solve(double from, double metric, double aim, double share) {
        double change = share * metricChange(metric, aim) / elasticity;
        // The limit keeps the result finite. The range and the step limits are much tighter.
        return keyUnit * StrictMath.sinh(asinh(from / keyUnit) + Math.max(-20, Math.min(20, change)));
    }

    /**
     * Returns the curve after a measured move. The larger the expected effect is compared with the noise, the more the move
     * replaces the earlier estimate. The sign stays.
     */
    ResponseCurve learn(double keyChange, double metricChange, double noise) {
        double expected = elasticity * keyChange;
        if (expected == 0) return this;
        double weight = expected * expected / (expected * expected + NOISE_DOUBT * noise * noise);
        double factor = 1 + weight * (metricChange / expected - 1);
        return withElasticity(elasticity * Math.max(1 / UPDATE_FACTOR_MAX, Math.min(UPDATE_FACTOR_MAX, factor)));
    }

    /** Returns the curve that fits measurements at different values best, whatever its sign; this curve with fewer than two. */
    ResponseCurve fit(List<OperatingPoint> points) {
        if (points.size() < 2) return this;
        double[] keys =
                points.stream().mapToDouble(each -> keyChange(0, each.value())).toArray();
        double[] metrics = points.stream()
                .mapToDouble(each -> metricChange(0, each.metric()))
                .toArray();
        return new ResponseCurve(LeastSquares.fit(keys, metrics).slope(), keyUnit, metricUnit);
    }

    /** Returns the logarithm of the ratio of two values of the key. */
    double keyChange(double from, double to) {
        return asinh(to / keyUnit) - asinh(from / keyUnit);
    }

    /** Returns the logarithm of the ratio of two values of the metric. */
    double metricChange(double from, double to) {
        return asinh(to / metricUnit) - asinh(from / metricUnit);
    }

    private ResponseCurve withElasticity(double value) {
        double size = Math.max(ELASTICITY_MIN, Math.min(ELASTICITY_MAX, Math.abs(value)));
        return new ResponseCurve(Math.copySign(size, value), keyUnit, metricUnit);
    }

    private static double asinh(double x) {
        return Math.copySign(StrictMath.log(Math.abs(x) + StrictMath.hypot(x, 1)), x);
    }
}

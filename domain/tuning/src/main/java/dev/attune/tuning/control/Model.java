package dev.attune.tuning.control;

/**
 * The gain that a policy states, which is the first estimate of a goal's model.
 *
 * @param gain signed: how much the metric moves per unit of the key
 */
public record Model(double gain) {
    /** The safety margin of a hard goal, as a share of the goal: three standard deviations at a noise of 2%. */
    static final double MARGIN = 3 * 0.02;

    public Model {
        if (gain == 0 || !Double.isFinite(gain))
            throw new IllegalArgumentException("gain: " + gain + " (expected: finite, not 0)");
    }
}

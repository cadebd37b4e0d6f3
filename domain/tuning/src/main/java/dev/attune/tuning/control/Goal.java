package dev.attune.tuning.control;

/**
 * The target for a metric.
 *
 * @param value the target, in the metric's unit
 * @param kind how strictly the goal is enforced
 * @param direction on which side of the target the metric must stay
 * @param log whether the policy's gain is an elasticity rather than a slope
 * @param deadBand the relative deviation below which nothing is changed
 * @param share the number of keys that move the metric at the same time; each corrects its part of the deviation
 *     (SmartConf's interaction factor)
 */
public record Goal(double value, Kind kind, Direction direction, boolean log, double deadBand, int share) {
    /** How strictly a goal is enforced. */
    public enum Kind {
        /** A target that may be missed. */
        SOFT,
        /** A limit. The controller aims at its safe side, and reacts urgently when the metric comes close. */
        HARD,
        /** A hard limit that also restores the last safe value immediately when it is crossed. */
        SUPERHARD
    }

    /** On which side the metric must stay. */
    public enum Direction {
        BELOW,
        ABOVE,
        TRACK
    }

    public Goal {
        if (!Double.isFinite(value)) throw new IllegalArgumentException("goal: " + value + " (expected: finite)");
        if (log && value <= 0) throw new IllegalArgumentException("goal: " + value + " (expected: > 0 in log space)");
        if (!(deadBand >= 0 && deadBand < 1))
            throw new IllegalArgumentException("deadBand: " + deadBand + " (expected: 0..1)");
        if (share < 1) throw new IllegalArgumentException("share: " + share + " (expected: >= 1)");
        if (kind != Kind.SOFT && direction == Direction.TRACK)
            throw new IllegalArgumentException("direction: track (expected: below or above of a hard goal)");
    }

    /** Returns the default dead band: 10% for a soft goal, 3% for a hard one. */
    public static double deadBand(Kind kind) {
        return kind == Kind.SOFT ? 0.1 : 0.03;
    }

    boolean isHard() {
        return kind != Kind.SOFT;
    }

    /** Returns whether {@code metric} is on the wrong side of {@code bound}. */
    boolean beyond(double metric, double bound) {
        return direction == Direction.BELOW ? metric > bound : direction == Direction.ABOVE && metric < bound;
    }

    /** Returns the sign of the change that brings the metric towards the goal, or further to its safe side. */
    public int wantedChange(double metric) {
        if (direction == Direction.TRACK) return metric > value ? -1 : 1;
        return direction == Direction.BELOW ? -1 : 1;
    }

    /**
     * Returns by what share the metric misses the goal; zero or less if it is met. A hard goal is missed within its dead band, and
     * a tracked one outside of it.
     */
    public double excess(double metric) {
        double beyond = distance(metric) / (value == 0 ? 1 : Math.abs(value));
        if (direction == Direction.TRACK) return beyond - deadBand;
        return isHard() ? beyond + deadBand : beyond;
    }

    /** Returns how far the metric is beyond the goal, in its own unit; negative on the safe side. */
    double distance(double metric) {
        return (value - metric) * wantedChange(metric);
    }
}

package dev.attune.tuning.control;

/**
 * The target for a metric.
 *
 * @param value the target, in the metric's unit
 * @param kind how strictly the goal is enforced
 * @param direction on which side of the target the metric must stay
 * @param deadBand the relative deviation below which nothing is changed
 */
public record Goal(double value, Kind kind, Direction direction, double deadBand) {
    /** How strictly a goal is enforced. */
    public enum Kind {
        /** A target that may be missed. */
        SOFT,
        /** A limit. The controller aims at its safe side, and reacts urgently when the metric comes close. */
        HARD
    }

    /** On which side the metric must stay. */
    public enum Direction {
        BELOW,
        ABOVE,
        TRACK
    }

    public Goal {
        if (!Double.isFinite(value)) throw new IllegalArgumentException("goal: " + value + " (expected: finite)");
        if (!(deadBand >= 0 && deadBand < 1))
            throw new IllegalArgumentException("deadBand: " + deadBand + " (expected: 0..1)");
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

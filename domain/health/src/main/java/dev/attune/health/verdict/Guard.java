package dev.attune.health.verdict;

/**
 * A metric that must not get worse.
 *
 * @param name the name in the policy
 * @param scale how its values are compared
 * @param worse the direction that is worse
 * @param margin how much worse the metric may get: a share such as 0.05 for 5%, or a difference on the plain scale
 * @param critical whether this guard alone can roll a change back, and must have data before the change proceeds
 * @param limit the absolute limit for the canaries; NaN for none
 */
public record Guard(String name, Scale scale, Worse worse, double margin, boolean critical, double limit) {
    /** How values are compared. */
    public enum Scale {
        /** By ratio: latencies, sizes, loads. */
        RATIO,
        /** By difference: shares, temperatures. */
        PLAIN
    }

    /** The direction in which a metric gets worse. */
    public enum Worse {
        UP(1),
        DOWN(-1);

        private final int sign;

        Worse(int sign) {
            this.sign = sign;
        }

        public int sign() {
            return sign;
        }
    }

    public Guard {
        if (name.isEmpty()) throw new IllegalArgumentException("name: empty (expected: a name)");
        if (!(margin >= 0 && margin <= 10))
            throw new IllegalArgumentException("margin: " + margin + " (expected: 0..10)");
    }

    /** Returns a critical guard that compares by ratio and has no absolute limit. */
    public static Guard critical(String name, Worse worse, double margin) {
        return new Guard(name, Scale.RATIO, worse, margin, true, Double.NaN);
    }

    /** Returns the allowed shift, on the scale on which points are compared. */
    double allowed() {
        return scale == Scale.RATIO ? StrictMath.log(1 + margin) : margin;
    }

    /** Returns whether a value is past the absolute limit. */
    public boolean breaks(double value) {
        return worse == Worse.UP ? value > limit : value < limit;
    }
}

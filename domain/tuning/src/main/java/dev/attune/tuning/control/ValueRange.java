package dev.attune.tuning.control;

/**
 * The valid values of a numeric key.
 *
 * @param step values are whole multiples of it
 * @param scale how distances between values are measured
 * @param relief the cheaper or safer direction, in which moves may be larger and earlier
 */
public record ValueRange(double min, double max, double step, Scale scale, Relief relief) {
    /** How distances between values are measured. */
    public enum Scale {
        LINEAR,
        LOG
    }

    /** The safe direction. */
    public enum Relief {
        UP(1),
        DOWN(-1),
        NONE(0);

        private final int sign;

        Relief(int sign) {
            this.sign = sign;
        }

        public int sign() {
            return sign;
        }
    }

    public ValueRange {
        if (!(min < max) || !Double.isFinite(min) || !Double.isFinite(max))
            throw new IllegalArgumentException("range: " + min + ".." + max + " (expected: ascending, finite)");
        if (!(step > 0 && step <= max - min))
            throw new IllegalArgumentException("step: " + step + " (expected: > 0, within the range)");
        if (scale == Scale.LOG && min <= 0)
            throw new IllegalArgumentException("min: " + min + " (expected: > 0 for a logarithmic scale)");
    }

    /** Returns the nearest value within the bounds. */
    public double clamp(double value) {
        return Math.max(min, Math.min(max, value));
    }

    /**
     * Rounds to a multiple of the step: up if {@code sign} is positive, down if it is negative, else to the nearest.
     */
    public double round(double value, int sign) {
        double steps = value / step;
        double nearest = StrictMath.rint(steps);
        // A floating-point error must not move a value to the next multiple.
        if (Math.abs(steps - nearest) < 1e-9) return nearest * step;
        return (sign > 0 ? StrictMath.ceil(steps) : sign < 0 ? StrictMath.floor(steps) : nearest) * step;
    }

    /** Returns the value that is {@code factor} times further in a direction, and at least one step, within the bounds. */
    double move(double from, int direction, double factor) {
        double distance = Math.abs(from) * (direction > 0 ? factor - 1 : 1 - 1 / factor);
        return clamp(round(from + direction * Math.max(step, distance), 0));
    }
}

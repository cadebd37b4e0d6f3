package dev.attune.health.work;

import java.util.List;

/**
 * How long some requests took, and how long the same requests usually take. Each operation is compared with itself, so that another mix of
 * requests is no slowdown.
 *
 * @param actual in seconds, like the next
 * @param variance that of the difference between both, if durations vary by as much as their mean
 */
public record Slowdown(double count, double actual, double expected, double variance) {
    private static final double USUAL_REQUESTS_MIN = 3;
    private static final Slowdown NONE = new Slowdown(0, 0, 0, 0);

    /** Compares an operation, or {@link Period#ALL}. */
    public static Slowdown measure(String operation, Period now, Period usual) {
        return measure(operation, now, usual, Period.NONE);
    }

    /** @param earlier a second reference, which counts for the operations that were slower in it */
    public static Slowdown measure(String operation, Period now, Period usual, Period earlier) {
        if (now.knowsOperations() != usual.knowsOperations())
            return measure(operation, now.withoutOperations(), usual.withoutOperations(), earlier.withoutOperations());
        Slowdown sum = NONE;
        for (String each : operation.equals(Period.ALL) ? now.operations().names() : List.of(operation))
            sum = sum.plus(of(now.get(each), usual.get(each), earlier.get(each)));
        return sum;
    }

    /** Compares the work of one operation. */
    public static Slowdown of(Work now, Work usual, Work earlier) {
        if (usual.timed() < USUAL_REQUESTS_MIN) return NONE;
        double seconds = earlier.meanSeconds() > usual.meanSeconds() ? earlier.meanSeconds() : usual.meanSeconds();
        double variance = now.timed() * seconds * seconds * (1 + now.timed() / usual.timed());
        return new Slowdown(now.timed(), now.seconds(), now.timed() * seconds, variance);
    }

    private Slowdown plus(Slowdown other) {
        return new Slowdown(
                count + other.count, actual + other.actual, expected + other.expected, variance + other.variance);
    }

    /** Returns how many times longer the requests took; NaN without a common operation. */
    public double factor() {
        return actual / expected;
    }

    /** Returns the total duration up to which neither a factor nor a rise for each request is exceeded. */
    public double limit(double factorMax, double secondsMax) {
        return Math.max(factorMax * expected, expected + secondsMax * count);
    }
}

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

    /** Compares an operation, or {@link Period#ALL}. */
    public static Slowdown measure(String operation, Period now, Period usual) {
        return measure(operation, now, usual, Period.NONE);
    }

    /** @param earlier a second reference, which counts for the operations that were slower in it */
    public static Slowdown measure(String operation, Period now, Period usual, Period earlier) {
        if (now.knowsOperations() != usual.knowsOperations())
            return measure(operation, now.withoutOperations(), usual.withoutOperations(), earlier.withoutOperations());
        double count = 0;
        double actual = 0;
        double expected = 0;
        double variance = 0;
        for (String each : operation.equals(Period.ALL) ? now.operations().names() : List.of(operation)) {
            Work own = now.get(each);
            Work reference = usual.get(each);
            if (reference.timed() < USUAL_REQUESTS_MIN) continue;
            double seconds = reference.meanSeconds();
            if (earlier.get(each).meanSeconds() > seconds)
                seconds = earlier.get(each).meanSeconds();
            count += own.timed();
            actual += own.seconds();
            expected += own.timed() * seconds;
            variance += own.timed() * seconds * seconds * (1 + own.timed() / reference.timed());
        }
        return new Slowdown(count, actual, expected, variance);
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

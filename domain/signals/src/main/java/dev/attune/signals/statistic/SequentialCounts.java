package dev.attune.signals.statistic;

import org.hipparchus.special.Beta;

/**
 * Tests whether events are more frequent in one group than allowed. The test is exact, and may be repeated at any time.
 * Given the total number of events, the group's count is binomial. Its share is tested against the largest allowed
 * share, with a Beta mixture over larger shares (Robbins 1970).
 *
 * <pre>
 * rho  = (1 + margin) E_C / ((1 + margin) E_C + E_B)
 * ln L = lnB(a + S_C, b + S_B) - lnB(a, b) + ln(1 - I_rho(a + S_C, b + S_B)) - ln(1 - I_rho(a, b))
 *        - S_C ln rho - S_B ln(1 - rho)              a = 8 min(0.95, 1.5 rho), b = 8 - a
 * </pre>
 *
 * <p>Counts are divided by their dispersion, so that a burst counts as one event.
 *
 * @param logLikelihoodRatio the evidence for a rate above the allowed one, from this stage and earlier ones
 * @param regression whether the evidence is sufficient
 */
public record SequentialCounts(double logLikelihoodRatio, boolean regression) {
    /**
     * Runs the test.
     *
     * @param group the events and the exposure (requests, or instance seconds) of the tested group
     * @param other those of the control group
     * @param margin how much higher the group's rate may be, such as 0.5 for 50%
     * @param dispersion the dispersion of the counts before the change, at least 1
     * @param earlier the evidence of earlier stages; 0 in the first
     * @param alpha the probability of a false alarm over all checks, 0..1
     */
    public static SequentialCounts test(
            Count group, Count other, double margin, double dispersion, double earlier, double alpha) {
        if (group.exposure() <= 0 || other.exposure() <= 0) return new SequentialCounts(earlier, false);
        double rho = (1 + margin) * group.exposure() / ((1 + margin) * group.exposure() + other.exposure());
        double c = group.events() / Math.max(1, dispersion);
        double b = other.events() / Math.max(1, dispersion);
        double priorC = 8 * Math.min(0.95, 1.5 * rho);
        double priorB = 8 - priorC;
        double evidence = Beta.logBeta(priorC + c, priorB + b)
                - Beta.logBeta(priorC, priorB)
                + logUpperTail(rho, priorC + c, priorB + b)
                - logUpperTail(rho, priorC, priorB)
                - c * StrictMath.log(rho)
                - b * StrictMath.log(1 - rho);
        double total = earlier + evidence;
        return new SequentialCounts(total, total >= StrictMath.log(1 / alpha));
    }

    /**
     * The events of a group.
     *
     * @param events at least 0
     * @param exposure the number of requests or seconds in which they occurred
     */
    public record Count(double events, double exposure) {
        public static final Count NONE = new Count(0, 0);

        public Count {
            if (!(events >= 0)) throw new IllegalArgumentException("events: " + events + " (expected: >= 0)");
            if (!(exposure >= 0)) throw new IllegalArgumentException("exposure: " + exposure + " (expected: >= 0)");
        }

        public Count plus(Count other) {
            return new Count(events + other.events, exposure + other.exposure);
        }

        /** Returns the rate with one more event. A small sample without events does not show a rate of zero. */
        public double cautiousRate() {
            return plus(new Count(1, 0)).rate();
        }

        /** Returns the events per unit of exposure; NaN without exposure. */
        public double rate() {
            return exposure > 0 ? events / exposure : Double.NaN;
        }
    }

    /** Returns the logarithm of {@code P(X > rho)} for {@code X} distributed as Beta(a, b). */
    private static double logUpperTail(double rho, double a, double b) {
        return LogBeta.logRegularized(1 - rho, b, a);
    }
}

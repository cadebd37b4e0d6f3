package dev.attune.health.guards;

import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import java.util.Optional;

/**
 * A release that ends an outage. An instance that hangs or fails fast is no reference for the latency or the throughput of one that works.
 *
 * @param failedShare the share of 5xx responses on the canaries
 */
record OutageRepair(String reason, double failedShare) {
    private static final double REQUESTS_MIN = 20;
    /** The share of successful responses must rise by this much. */
    private static final double GAIN_MIN = 0.25;
    /** An outage leaves less than this share of the successful requests of a canary. */
    private static final double REMAINING_SHARE = 0.1;
    /** With a higher share of 5xx responses on the canaries, the guard of errors still decides. */
    private static final double FAILED_SHARE_MAX = 0.05;

    /**
     * Returns a result if the canaries work, and neither their reference does nor they themselves did just before.
     *
     * @param recent their last reports. Canaries that worked at first and then stopped are left to the guards
     */
    static Optional<OutageRepair> find(Period now, Period recent, Period before, Period reference) {
        if (now.total().done() < REQUESTS_MIN
                || isBroken(recent, now)
                || !isBroken(before, now)
                || !isBroken(reference, now)) return Optional.empty();
        String old = measureShare(reference) <= measureShare(now) - GAIN_MIN
                ? Math.round(100 * measureShare(reference)) + "% did with the old release"
                : "the old release completed almost none";
        return Optional.of(new OutageRepair(
                "a repair: " + Math.round(100 * measureShare(now)) + "% of the canaries' requests succeed, and " + old,
                Symptom.FAILS.measureShare(now.total())));
    }

    private static boolean isBroken(Period period, Period canaries) {
        return period.total().all() / Math.max(1, period.exposure()) < REMAINING_SHARE * canaries.successRate()
                || measureShare(period) <= measureShare(canaries) - GAIN_MIN;
    }

    private static double measureShare(Period period) {
        return period.total().done() / period.total().all();
    }

    /** Returns whether a guard has no valid reference, and passes. */
    boolean excuses(GuardSpec.Http guard) {
        return guard.aspect() != GuardSpec.Http.Aspect.ERRORS
                || (failedShare <= FAILED_SHARE_MAX
                        && !(failedShare > guard.guard().limit()));
    }
}

package dev.attune.health.guards;

import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a release that ends an outage. An instance that hangs or fails fast is no reference for the latency or the throughput of
 * one that works. A view of the store. Not thread-safe.
 */
final class RepairDetector {
    private static final double REQUESTS_MIN = 20;
    private static final int RECENT_STEPS_MIN = 3;

    /** The share of successful responses must rise by this much. */
    private static final double GAIN_MIN = 0.25;

    /** An instance hangs if it completes less than this share of the successful requests of a canary. */
    private static final double HANGING_SHARE = 0.1;

    /** With a higher share of 5xx responses on the canaries, the guard of errors still decides. */
    private static final double FAILED_SHARE_MAX = 0.05;

    private final StepTotals all;
    private final StepTotals succeeded;
    private final StepTotals failed;
    private final int recentSteps;
    private final long[] endsBefore;
    private final long[] endsAfter;

    RepairDetector(SignalQuery query, HttpMetrics metrics, long[] endsBefore, long[] endsAfter) {
        this.all = query.totals(metrics.all());
        this.succeeded = query.totals(metrics.working());
        this.failed = query.totals(metrics.failed());
        // Silence is a sign of a hang only if reports were due.
        long interval = all.intervalMillis(List.copyOf(query.instanceIds()));
        this.recentSteps = Math.max(RECENT_STEPS_MIN, query.steps().count(2 * interval));
        // An outage may have begun only shortly before the release.
        this.endsBefore = takeRecent(endsBefore);
        this.endsAfter = endsAfter.clone();
    }

    /** @param failedShare the share of 5xx responses on the canaries */
    record Repair(String reason, double failedShare, int points) {
        /** Returns whether a guard has no valid reference, and passes. */
        boolean excuses(GuardSpec guard) {
            if (!(guard instanceof GuardSpec.Http http)) return false;
            return http.aspect() != GuardSpec.Http.Aspect.ERRORS
                    || (failedShare <= FAILED_SHARE_MAX
                            && !(failedShare > guard.guard().limit()));
        }

        GuardVerdict pass(Guard guard) {
            return GuardVerdict.of(guard, Verdict.OK, Double.NaN, points, reason);
        }
    }

    /** Requests per instance and step. */
    private record Rates(double all, double succeeded) {
        double share() {
            return succeeded / all;
        }

        boolean isBrokenComparedWith(Rates canaries) {
            return all < HANGING_SHARE * canaries.succeeded || share() <= canaries.share() - GAIN_MIN;
        }
    }

    /** Returns a result if the canaries work, and neither the baseline does nor they themselves did before. */
    Optional<Repair> find(List<String> canaries, List<String> baseline) {
        if (endsAfter.length < recentSteps || sum(succeeded, canaries, endsAfter) < REQUESTS_MIN)
            return Optional.empty();
        Rates now = readRates(canaries, endsAfter);
        // Canaries that worked at first and then stopped are left to the guards.
        if (readRates(canaries, takeRecent(endsAfter)).isBrokenComparedWith(now)) return Optional.empty();
        Rates before = readRates(canaries, endsBefore);
        Rates reference = baseline.isEmpty() ? before : readRates(baseline, endsAfter);
        boolean known = !baseline.isEmpty() || hasReported(canaries);
        if (!known || !before.isBrokenComparedWith(now) || !reference.isBrokenComparedWith(now))
            return Optional.empty();
        String old = reference.share() <= now.share() - GAIN_MIN
                ? Math.round(100 * reference.share()) + "% did with the old release"
                : "the old release completed almost none";
        return Optional.of(new Repair(
                "a repair: " + Math.round(100 * now.share()) + "% of the canaries' requests succeed, and " + old,
                sum(failed, canaries, endsAfter) / sum(all, canaries, endsAfter),
                endsAfter.length));
    }

    private boolean hasReported(List<String> instances) {
        return instances.stream()
                .anyMatch(id -> Arrays.stream(endsBefore).anyMatch(end -> !Double.isNaN(all.count(id, end))));
    }

    private Rates readRates(List<String> instances, long[] ends) {
        double points = Math.max(1, instances.size() * ends.length);
        return new Rates(sum(all, instances, ends) / points, sum(succeeded, instances, ends) / points);
    }

    private static double sum(StepTotals totals, List<String> instances, long[] ends) {
        return instances.stream()
                .flatMapToDouble(id -> Arrays.stream(ends).mapToDouble(end -> totals.count(id, end)))
                .filter(Double::isFinite)
                .sum();
    }

    private long[] takeRecent(long[] ends) {
        return Arrays.copyOfRange(ends, Math.max(0, ends.length - recentSteps), ends.length);
    }
}

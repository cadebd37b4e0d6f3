package dev.attune.health.guards;

import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.Steps;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * The instances and the steps that a stage compares. Steps are known by the times at which they end.
 *
 * @param baseline the instances that keep the old value; may be empty
 */
record StageGroups(
        SignalQuery query,
        List<String> canaries,
        List<String> baseline,
        StageReadings.Change change,
        Disturbances disturbances) {
    static final int STEPS_BEFORE = 18;
    static final int STEPS_LATEST = 3;

    private static final int STEPS_AFTER_MAX = 90;

    static long[] takeNewest(long[] ends, int count) {
        return Arrays.copyOfRange(ends, Math.max(0, ends.length - count), ends.length);
    }

    private long[] listBefore(Disturbances omitted) {
        return StageReadings.endsBefore(
                change.beforeMillis(query.steps()), query.steps().millis(), omitted);
    }

    long[] endsBefore() {
        return takeNewest(listBefore(disturbances), STEPS_BEFORE);
    }

    /** Returns the undisturbed steps, and the latest ones. Those show whether an earlier rollout has ended an incident. */
    long[] endsOfHistory() {
        return LongStream.concat(LongStream.of(listBefore(disturbances)), LongStream.of(endsJustBefore(STEPS_LATEST)))
                .distinct()
                .sorted()
                .toArray();
    }

    /** Includes the time of earlier rollouts, unless one was just rolled back. */
    long[] endsJustBefore(int count) {
        return takeNewest(
                listBefore(change.calmMillis() > change.beforeMillis(query.steps()) ? disturbances : Disturbances.NONE),
                count);
    }

    /** Leaves out the first step, whose report includes requests from before the change. */
    long[] endsAfter() {
        Steps steps = query.steps();
        long last = steps.at(steps.windowEndMillis(query.nowMillis()));
        long first = Math.max(steps.at(change.afterMillis(steps)) + 2, last - STEPS_AFTER_MAX + 1);
        return LongStream.rangeClosed(first, last)
                .map(step -> step * steps.millis())
                .toArray();
    }

    /** Returns a relative change in words. */
    static String describe(String what, double relative, Guard guard, String reference) {
        return String.format(
                Locale.ROOT,
                "%s is %+d%% compared with %s (margin: %.0f%%)",
                what,
                Math.round(relative * 100),
                reference,
                guard.margin() * 100);
    }

    String nameReference(boolean hasHistory) {
        return baseline.isEmpty()
                ? "the time before"
                : hasHistory ? "the baseline, allowing for their usual difference" : "the baseline";
    }

    GuardVerdict report(Guard guard, Verdict verdict, double relative, String reason) {
        return GuardVerdict.of(guard, verdict, relative, endsAfter().length, reason);
    }

    GuardVerdict reportMissingData(Guard guard) {
        return report(
                guard,
                Verdict.INCONCLUSIVE,
                Double.NaN,
                baseline.isEmpty()
                        ? "there is no baseline, and too few requests are known from before or after the change"
                        : "there are too few requests to compare, not counting health probes");
    }
}

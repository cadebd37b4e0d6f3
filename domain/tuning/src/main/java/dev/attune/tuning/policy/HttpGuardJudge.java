package dev.attune.tuning.policy;

import dev.attune.tuning.signal.Disturbances;
import dev.attune.tuning.signal.SignalQuery;
import dev.attune.tuning.signal.Steps;
import dev.attune.tuning.statistic.InstanceShift;
import dev.attune.tuning.statistic.Moments;
import dev.attune.tuning.statistic.Points;
import dev.attune.tuning.verdict.Guard;
import dev.attune.tuning.verdict.GuardVerdict;
import dev.attune.tuning.verdict.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * Evaluates the latency and throughput of HTTP requests. It uses the history from before the change if there is one, and needs none
 * while there is a baseline. A view of the store. Not thread-safe.
 *
 * @param baseline the instances that keep the old value; may be empty
 */
record HttpGuardJudge(
        SignalQuery query,
        List<String> canaries,
        List<String> baseline,
        StageReadings.Change change,
        Disturbances disturbances) {
    private static final int STEPS_BEFORE = 18;
    private static final int STEPS_AFTER_MAX = 90;
    /** The level of one test at the margin. A harmless release is a whole margin away from it. */
    private static final double ALPHA = 0.005;

    /** From this many points on, an estimate within the margin passes even if it is uncertain. */
    private static final int POINTS_ENOUGH = 18;

    /** Independent of the metric step, because a healthy process can pause for seconds. */
    private static final long STALL_MILLIS = 20_000;

    private static final double STALL_SHARE = 0.1;
    private static final long DROP_MILLIS = 60_000;
    private static final double DROP_DEVIATIONS = 4;
    /** With fewer expected requests, silence can be random. */
    private static final double EXPECTED_MIN = 20;

    private static final String NO_DATA = "there are too few requests to compare";

    GuardVerdict judge(GuardSpec.Http spec, HttpMetrics metrics) {
        return spec.aspect() == GuardSpec.Http.Aspect.LATENCY
                ? judgeLatency(spec.guard(), metrics)
                : judgeThroughput(spec.guard(), metrics);
    }

    private GuardVerdict judgeLatency(Guard guard, HttpMetrics metrics) {
        InstanceShift found = InstanceShift.estimate(readLatencies(canaries, metrics), readLatencies(baseline, metrics))
                .orElse(null);
        if (found == null) return verdict(guard, Verdict.INCONCLUSIVE, Double.NaN, NO_DATA);
        double allowed = StrictMath.log1p(guard.margin());
        double relative = StrictMath.expm1(found.shift());
        String measured = describe("the mean duration", relative, guard, found.hasHistory());
        if (found.exceeds(allowed, ALPHA)) return verdict(guard, Verdict.REGRESSION, relative, measured);
        return found.shift() + (found.points() < POINTS_ENOUGH ? found.error() : 0) <= allowed
                ? verdict(guard, Verdict.OK, relative, measured)
                : verdict(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this is not certain yet");
    }

    private List<InstanceShift.Observed> readLatencies(List<String> instances, HttpMetrics metrics) {
        ToDoubleFunction<SignalQuery> logarithm = step -> StrictMath.log(Math.max(1e-6, metrics.readMeanSeconds(step)));
        return instances.stream()
                .map(id ->
                        new InstanceShift.Observed(read(id, endsBefore(), logarithm), read(id, endsAfter(), logarithm)))
                .toList();
    }

    private GuardVerdict judgeThroughput(Guard guard, HttpMetrics metrics) {
        long observed = query.steps().times(endsAfter().length);
        Completed all = countCompleted(metrics, observed);
        if (!(all.expected >= EXPECTED_MIN)) return verdict(guard, Verdict.INCONCLUSIVE, Double.NaN, NO_DATA);
        Completed recent =
                countCompleted(metrics, Math.min(observed, query.steps().roundUp(STALL_MILLIS)));
        for (Completed each : List.of(recent, all))
            if (each.expected >= EXPECTED_MIN && each.actual <= STALL_SHARE * each.expected)
                return verdict(
                        guard,
                        observed >= STALL_MILLIS ? Verdict.FAST_FAIL : Verdict.INCONCLUSIVE,
                        each.actual / each.expected - 1,
                        "the canaries stopped responding: they completed " + Math.round(each.actual)
                                + " requests instead of about " + Math.round(each.expected));
        double relative = all.actual / all.expected - 1;
        double least = (1 - guard.margin()) * all.expected;
        String measured = describe("the rate of requests", relative, guard, all.hasHistory);
        if (all.actual >= least) return verdict(guard, Verdict.OK, relative, measured);
        // Without a history the instances may always have had unequal shares, and without a baseline the load may have
        // fallen.
        boolean proven = all.hasHistory
                && !baseline.isEmpty()
                && observed >= DROP_MILLIS
                && all.actual < least - DROP_DEVIATIONS * StrictMath.sqrt(least);
        return proven
                ? verdict(guard, Verdict.REGRESSION, relative, measured)
                : verdict(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this may have another cause");
    }

    /** The requests of all canaries in a window. {@code expected} is NaN if there is nothing to compare with. */
    private record Completed(double actual, double expected, boolean hasHistory) {}

    private Completed countCompleted(HttpMetrics metrics, long windowMillis) {
        if (windowMillis == 0) return new Completed(0, Double.NaN, false);
        ToDoubleFunction<String> now = id -> query.onInstance(id).countObserved(metrics.all(), windowMillis);
        ToDoubleFunction<String> usual = id -> readUsualRate(id, metrics) * windowMillis / 1_000;
        // An instance that has never sent the metric, such as a worker, serves no requests.
        List<String> serving = canaries.stream()
                .filter(id -> query.onInstance(id).countsEvents(metrics.all()))
                .toList();
        double own = average(serving, usual);
        double others = average(baseline, now);
        // A canary need not keep up with a rising load.
        double load = baseline.isEmpty() ? 1 : Math.min(1, others / average(baseline, usual));
        boolean history = !Double.isNaN(own * load);
        return new Completed(
                serving.stream().mapToDouble(now).sum(), (history ? own * load : others) * serving.size(), history);
    }

    private double readUsualRate(String instance, HttpMetrics metrics) {
        double[] rates = Points.known(read(instance, endsBefore(), step -> step.rate(
                        metrics.all(), query.steps().millis())
                .value()));
        return rates.length == 0 ? Double.NaN : Moments.mean(rates);
    }

    private static double average(List<String> instances, ToDoubleFunction<String> value) {
        return instances.stream()
                .mapToDouble(value)
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
    }

    private double[] read(String instance, long[] ends, ToDoubleFunction<SignalQuery> value) {
        SignalQuery alone = query.onInstance(instance);
        return LongStream.of(ends)
                .mapToDouble(end -> value.applyAsDouble(alone.at(query.steps().evaluationMillis(end))))
                .toArray();
    }

    private long[] endsBefore() {
        long[] ends = StageReadings.endsBefore(
                change.beforeMillis(query.steps()), query.steps().millis(), disturbances);
        return Arrays.copyOfRange(ends, Math.max(0, ends.length - STEPS_BEFORE), ends.length);
    }

    /** Leaves out the first step, whose report includes requests from before the change. */
    private long[] endsAfter() {
        Steps steps = query.steps();
        long last = steps.at(steps.windowEndMillis(query.nowMillis()));
        long first = Math.max(steps.at(change.afterMillis(steps)) + 2, last - STEPS_AFTER_MAX + 1);
        return LongStream.rangeClosed(first, last)
                .map(step -> step * steps.millis())
                .toArray();
    }

    private String describe(String what, double relative, Guard guard, boolean history) {
        String reference =
                baseline.isEmpty() ? "the time before" : history ? "the baseline and the time before" : "the baseline";
        return String.format(
                Locale.ROOT,
                "%s is %+.0f%% compared with %s (margin: %.0f%%)",
                what,
                relative * 100,
                reference,
                guard.margin() * 100);
    }

    private GuardVerdict verdict(Guard guard, Verdict verdict, double relative, String reason) {
        return new GuardVerdict(
                guard.name(), verdict, relative, Double.NaN, Double.NaN, Double.NaN, endsAfter().length, reason);
    }
}

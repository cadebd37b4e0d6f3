package dev.attune.tuning.policy;

import dev.attune.tuning.signal.Disturbances;
import dev.attune.tuning.signal.SignalQuery;
import dev.attune.tuning.signal.StepTotals;
import dev.attune.tuning.signal.Steps;
import dev.attune.tuning.statistic.InstanceShift;
import dev.attune.tuning.statistic.Points;
import dev.attune.tuning.statistic.SequentialCounts;
import dev.attune.tuning.statistic.SequentialCounts.Count;
import dev.attune.tuning.verdict.Guard;
import dev.attune.tuning.verdict.GuardVerdict;
import dev.attune.tuning.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Evaluates the latency and throughput of HTTP requests. It uses the history from before the change if there is one, and needs none
 * while there is a baseline. A view of the store. Not thread-safe.
 *
 * @param baseline the instances that keep the old value; may be empty
 */
record HttpGuardEvaluator(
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
    private static final int DROP_STALL_TIMES = 3;
    private static final double DROP_DEVIATIONS = 4;
    /** The share of 4xx responses may rise by this much. A burst, as from a scanner, lasts fewer steps than a fault. */
    private static final double REJECTED_SHARE_MAX = 0.05;

    private static final int REJECTING_STEPS_MIN = 3;
    private static final int REJECTING_STEPS_DIVISOR = 8;
    private static final int USUAL_INSTANCES_MAX = 20;

    /** With fewer expected requests, silence can be random. */
    private static final double EXPECTED_MIN = 20;

    GuardVerdict evaluate(GuardSpec.Http spec, HttpMetrics metrics) {
        if (spec.aspect() == GuardSpec.Http.Aspect.LATENCY) return evaluateLatency(spec.guard(), metrics);
        GuardVerdict throughput = evaluateThroughput(spec.guard(), metrics);
        return findRejections(spec.guard(), metrics)
                .filter(each -> each.verdict().compareTo(throughput.verdict()) > 0)
                .orElse(throughput);
    }

    /** Returns a result if the canaries work and the instances with the old release do not. */
    Optional<RepairDetector.Repair> findRepair(HttpMetrics metrics) {
        return new RepairDetector(query, metrics, endsBefore(), endsAfter()).find(canaries, baseline);
    }

    /** With several routes, the plain mean is noisy. It still fails a release that makes a rare route much slower. */
    private GuardVerdict evaluateLatency(Guard guard, HttpMetrics metrics) {
        StepTotals seconds = query.totals(metrics.seconds());
        StepTotals requests = query.totals(metrics.succeeded());
        GuardVerdict plain = compareDurations(
                guard,
                (id, end) -> requests.count(id, end) > 0
                        ? Math.max(RouteLatencies.SECONDS_MIN, seconds.sum(id, end) / requests.count(id, end))
                        : Double.NaN);
        if (plain.verdict().rollsBack()) return plain;
        RouteLatencies routes = new RouteLatencies(
                query,
                metrics,
                Stream.concat(baseline.stream(), canaries.stream())
                        .limit(USUAL_INSTANCES_MAX)
                        .toList(),
                LongStream.concat(LongStream.of(endsBefore()), LongStream.of(endsAfter()))
                        .toArray());
        return routes.hasSeveralRoutes() ? compareDurations(guard, routes::read) : plain;
    }

    private GuardVerdict compareDurations(Guard guard, ToDoubleBiFunction<String, Long> duration) {
        InstanceShift found = InstanceShift.estimate(
                        readLatencies(canaries, duration), readLatencies(baseline, duration))
                .orElse(null);
        if (found == null) return reportMissingData(guard);
        double allowed = StrictMath.log1p(guard.margin());
        double relative = StrictMath.expm1(found.shift());
        String measured = describe("the mean duration", relative, guard, found.hasHistory());
        if (found.exceeds(allowed, ALPHA)) return verdict(guard, Verdict.REGRESSION, relative, measured);
        return found.shift() + (found.points() < POINTS_ENOUGH ? found.error() : 0) <= allowed
                ? verdict(guard, Verdict.OK, relative, measured)
                : verdict(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this is not certain yet");
    }

    private List<InstanceShift.Observed> readLatencies(
            List<String> instances, ToDoubleBiFunction<String, Long> duration) {
        List<InstanceShift.Observed> observed = new ArrayList<>();
        for (String id : instances) {
            LongToDoubleFunction logarithm = end -> StrictMath.log(duration.applyAsDouble(id, end));
            observed.add(new InstanceShift.Observed(read(endsBefore(), logarithm), read(endsAfter(), logarithm)));
        }
        return observed;
    }

    /** Returns a verdict if the canaries have more 4xx responses than both the baseline and they themselves before. */
    private Optional<GuardVerdict> findRejections(Guard guard, HttpMetrics metrics) {
        StepTotals all = query.totals(metrics.all());
        StepTotals accepted = query.totals(metrics.accepted());
        Count now = countRejected(all, accepted, canaries, endsAfter());
        Count others = countRejected(all, accepted, baseline, endsAfter());
        Count before = countRejected(all, accepted, canaries, endsBefore());
        Count usual = others.exposure() == 0 || share(before) > share(others) ? before : others;
        double limit = share(usual) + REJECTED_SHARE_MAX;
        long steps = LongStream.of(endsAfter())
                .filter(end -> share(countRejected(all, accepted, canaries, end)) > limit)
                .count();
        if (!(share(now) > limit)
                || !SequentialCounts.test(now, usual, guard.margin(), 1, 0, ALPHA)
                        .regression()) return Optional.empty();
        boolean persists = steps >= Math.max(REJECTING_STEPS_MIN, endsAfter().length / REJECTING_STEPS_DIVISOR);
        return Optional.of(verdict(
                guard,
                persists ? Verdict.REGRESSION : Verdict.INCONCLUSIVE,
                (1 - share(now)) / (1 - share(usual)) - 1,
                "the share of 4xx responses rose from " + Math.round(100 * share(usual)) + "% to "
                        + Math.round(100 * share(now)) + "%"));
    }

    private static Count countRejected(StepTotals all, StepTotals accepted, List<String> instances, long... ends) {
        double requests = 0;
        double others = 0;
        for (String id : instances) {
            requests += Arrays.stream(read(ends, end -> all.count(id, end))).sum();
            others += Arrays.stream(read(ends, end -> accepted.count(id, end))).sum();
        }
        return new Count(Math.max(0, requests - others), requests);
    }

    private static double share(Count count) {
        return count.events() / count.exposure();
    }

    private GuardVerdict evaluateThroughput(Guard guard, HttpMetrics metrics) {
        long observed = query.steps().times(endsAfter().length);
        StepTotals requests = query.totals(metrics.accepted());
        Completed all = countCompleted(requests, observed);
        if (!(all.expected >= EXPECTED_MIN)) return reportMissingData(guard);
        // OpenTelemetry reports once a minute by default.
        long stall = query.steps()
                .roundDown(Math.max(
                        STALL_MILLIS,
                        2 * requests.intervalMillis(canaries) + query.steps().millis() / 2));
        Completed recent = countCompleted(requests, Math.min(observed, stall));
        for (Completed each : List.of(recent, all))
            if (each.expected >= EXPECTED_MIN && each.actual <= STALL_SHARE * each.expected)
                return verdict(
                        guard,
                        observed >= stall ? Verdict.FAST_FAIL : Verdict.INCONCLUSIVE,
                        each.actual / each.expected - 1,
                        "the canaries stopped responding: they completed " + Math.round(each.actual)
                                + " requests instead of about " + Math.round(each.expected)
                                + " (4xx responses do not count)");
        double relative = all.actual / all.expected - 1;
        double least = (1 - guard.margin()) * all.expected;
        String measured = describe("the rate of requests", relative, guard, all.hasHistory);
        if (all.actual >= least) return verdict(guard, Verdict.OK, relative, measured);
        // Without a history the instances may always have had unequal shares, and without a baseline the load may have
        // fallen.
        boolean proven = all.hasHistory
                && !baseline.isEmpty()
                && observed >= DROP_STALL_TIMES * stall
                && all.actual < least - DROP_DEVIATIONS * StrictMath.sqrt(least);
        return proven
                ? verdict(guard, Verdict.REGRESSION, relative, measured)
                : verdict(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this may have another cause");
    }

    /** The requests of all canaries in a window. {@code expected} is NaN if there is nothing to compare with. */
    private record Completed(double actual, double expected, boolean hasHistory) {}

    private Completed countCompleted(StepTotals requests, long windowMillis) {
        if (windowMillis == 0) return new Completed(0, Double.NaN, false);
        long[] window = newest(endsAfter(), query.steps().count(windowMillis));
        ToDoubleFunction<String> now = id ->
                Arrays.stream(read(window, end -> requests.count(id, end))).sum();
        ToDoubleFunction<String> usual = id -> readUsualPerStep(requests, id) * window.length;
        // An instance that has never sent the metric, such as a worker, serves no requests.
        List<String> serving = canaries.stream().filter(requests::isSentBy).toList();
        double own = average(serving, usual);
        double others = average(baseline, now);
        // A baseline that was nearly idle before would otherwise make any expectation possible.
        double scaled =
                baseline.isEmpty() ? own : Math.min(own * others / average(baseline, usual), Math.max(own, others));
        boolean history = !Double.isNaN(scaled);
        return new Completed(
                serving.stream().mapToDouble(now).sum(), (history ? scaled : others) * serving.size(), history);
    }

    /** A step without a report counts as 0, because the next report includes its requests. */
    private double readUsualPerStep(StepTotals requests, String instance) {
        return LongStream.of(endsBefore())
                .mapToDouble(end -> requests.count(instance, end))
                .dropWhile(Double::isNaN)
                .skip(1)
                .map(count -> Double.isNaN(count) ? 0 : count)
                .average()
                .orElse(Double.NaN);
    }

    private static double average(List<String> instances, ToDoubleFunction<String> value) {
        return instances.stream()
                .mapToDouble(value)
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
    }

    /** Returns the known values of some steps. */
    private static double[] read(long[] ends, LongToDoubleFunction value) {
        return Points.known(LongStream.of(ends).mapToDouble(value).toArray());
    }

    private static long[] newest(long[] ends, int count) {
        return Arrays.copyOfRange(ends, Math.max(0, ends.length - count), ends.length);
    }

    private long[] endsBefore() {
        return newest(
                StageReadings.endsBefore(
                        change.beforeMillis(query.steps()), query.steps().millis(), disturbances),
                STEPS_BEFORE);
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
                "%s is %+d%% compared with %s (margin: %.0f%%)",
                what,
                Math.round(relative * 100),
                reference,
                guard.margin() * 100);
    }

    private GuardVerdict verdict(Guard guard, Verdict verdict, double relative, String reason) {
        return GuardVerdict.of(guard, verdict, relative, endsAfter().length, reason);
    }

    private GuardVerdict reportMissingData(Guard guard) {
        return verdict(
                guard,
                Verdict.INCONCLUSIVE,
                Double.NaN,
                baseline.isEmpty()
                        ? "there is no baseline, and too few requests are known from before or after the change"
                        : "there are too few requests to compare");
    }
}

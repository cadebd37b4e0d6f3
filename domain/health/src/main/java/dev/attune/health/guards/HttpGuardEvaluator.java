package dev.attune.health.guards;

import dev.attune.health.verdict.GroupFigures;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.PastIncidents;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import dev.attune.signals.series.Steps;
import dev.attune.signals.statistic.CountSeries;
import dev.attune.signals.statistic.InstanceShift;
import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.Points;
import dev.attune.signals.statistic.SequentialCounts;
import dev.attune.signals.statistic.SequentialCounts.Count;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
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
    private static final String IDLE = "the canaries are idle: nothing hangs, but their callers have left";

    private static final int STEPS_BEFORE = 18;
    private static final int STEPS_LATEST = 3;
    private static final int STEPS_OF_LIMIT = 6;
    private static final int STEPS_AFTER_MAX = 90;
    /** The level of one test at the margin. A harmless release is a whole margin away from it. */
    private static final double ALPHA = 0.005;

    /** From this many points on, an estimate within the margin passes even if it is uncertain. */
    private static final int POINTS_ENOUGH = 18;

    /** Until then, canaries that are getting faster again may be refilling a cache or a pool. */
    private static final int POINTS_OF_WARM_UP = 12;

    /** Independent of the metric step, because a healthy process can pause for seconds. */
    private static final long STALL_MILLIS = 20_000;

    private static final double STALL_SHARE = 0.1;
    private static final int DROP_STALL_TIMES = 3;
    private static final double DROP_DEVIATIONS = 4;
    /** The share of 4xx responses, or of abandoned requests, may rise by this much. A burst, as from a scanner, lasts fewer steps than a fault. */
    private static final double REJECTED_SHARE_MAX = 0.05;

    private static final int REJECTING_STEPS_MIN = 3;
    private static final int REJECTING_STEPS_DIVISOR = 8;
    private static final int USUAL_INSTANCES_MAX = 20;

    /** With fewer expected requests, silence can be random. */
    private static final double EXPECTED_MIN = 20;

    /** @param isIdle whether requests that the canaries lack have just not arrived */
    GuardVerdict evaluate(GuardSpec.Http spec, HttpMetrics metrics, boolean isIdle) {
        if (spec.aspect() == GuardSpec.Http.Aspect.LATENCY)
            return checkLimit(spec, metrics).orElseGet(() -> evaluateLatency(spec.guard(), metrics));
        GuardVerdict throughput = evaluateThroughput(spec.guard(), metrics, isIdle);
        if (metrics.byRoute()) return throughput;
        return Stream.of(
                        findLoss(spec.guard(), metrics.answered(), metrics.accepted(), "the share of 4xx responses"),
                        findLoss(spec.guard(), metrics.all(), metrics.answered(), "the share of abandoned requests"))
                .flatMap(Optional::stream)
                .max(Comparator.comparing(GuardVerdict::verdict))
                .filter(each -> each.verdict().compareTo(throughput.verdict()) > 0)
                .orElse(throughput);
    }

    /** Returns a verdict if the mean duration of the canaries' latest minute is past the guard's limit. */
    Optional<GuardVerdict> checkLimit(GuardSpec spec, HttpMetrics metrics) {
        long[] minute = newest(endsAfter(), STEPS_OF_LIMIT);
        if (!spec.limitsLatency() || minute.length < STEPS_LATEST) return Optional.empty();
        StepTotals seconds = metrics.readSeconds(query::totals);
        StepTotals requests = query.totals(metrics.timed());
        double mean = LongStream.of(minute)
                        .mapToDouble(end -> seconds.sumAll(canaries, end))
                        .sum()
                / LongStream.of(minute)
                        .mapToDouble(end -> requests.countAll(canaries, end))
                        .sum();
        if (!Double.isFinite(mean) || !spec.guard().breaks(mean)) return Optional.empty();
        return Optional.of(verdict(
                spec.guard(),
                Verdict.FAST_FAIL,
                Double.NaN,
                "the mean duration of " + GroupFigures.format(1_000 * mean, " ms") + " is past the limit of "
                        + GroupFigures.format(1_000 * spec.guard().limit(), " ms")));
    }

    /** Returns a result if the canaries work and the instances with the old release do not. */
    Optional<RepairDetector.Repair> findRepair(HttpMetrics metrics) {
        return new RepairDetector(query, metrics, endsJustBefore(), endsAfter()).find(canaries, baseline);
    }

    /** With several routes, the plain mean is noisy. Unless routes are compared, it still fails a release that makes a rare one much slower. */
    private GuardVerdict evaluateLatency(Guard guard, HttpMetrics metrics) {
        StepTotals seconds = metrics.readSeconds(query::totals);
        StepTotals requests = query.totals(metrics.timed());
        GuardVerdict plain = compareDurations(
                guard,
                metrics,
                "the typical duration",
                1,
                (id, end) -> requests.count(id, end) > 0
                        ? Math.max(RouteLatencies.SECONDS_MIN, seconds.sum(id, end) / requests.count(id, end))
                        : Double.NaN);
        if (plain.verdict().rollsBack() && !metrics.byRoute()) return plain;
        RouteLatencies routes = new RouteLatencies(
                query,
                metrics,
                Stream.concat(baseline.stream(), canaries.stream()).toList(),
                USUAL_INSTANCES_MAX,
                LongStream.concat(LongStream.of(endsBefore()), LongStream.of(endsAfter()))
                        .toArray());
        // In a large fleet, only some instances of each group have routes.
        HttpGuardEvaluator sample = new HttpGuardEvaluator(
                query, selectWithRoutes(canaries), selectWithRoutes(baseline), change, disturbances);
        boolean isComparable = !sample.canaries.isEmpty()
                && (baseline.isEmpty() ? sample.hadRoutesBefore() : !sample.baseline.isEmpty());
        return routes.hasSeveralRoutes() && isComparable
                ? sample.compareDurations(
                        guard,
                        metrics,
                        "the typical duration for the same mix of routes",
                        routes.usualSeconds(),
                        routes::read)
                : plain;
    }

    private List<String> selectWithRoutes(List<String> group) {
        long[] after = endsAfter();
        return group.stream()
                .filter(id -> after.length == 0 || query.hasRoutes(id, after[0]))
                .toList();
    }

    private boolean hadRoutesBefore() {
        long[] before = endsBefore();
        return before.length == 0 || canaries.stream().anyMatch(id -> query.hasRoutes(id, before[0]));
    }

    /** @param unitSeconds the unit of {@code duration} */
    private GuardVerdict compareDurations(
            Guard guard,
            HttpMetrics metrics,
            String what,
            double unitSeconds,
            ToDoubleBiFunction<String, Long> duration) {
        List<InstanceShift.Observed> own = readLatencies(guard, canaries, duration);
        List<InstanceShift.Observed> others = readLatencies(guard, baseline, duration);
        InstanceShift found = InstanceShift.estimate(own, others).orElse(null);
        if (found == null) return reportMissingData(guard);
        double allowed = StrictMath.log1p(guard.margin());
        double relative = StrictMath.expm1(found.shift());
        String predicted = describeDuration(
                found.selectCompared(own).stream().map(InstanceShift.Observed::after), unitSeconds / (1 + relative));
        String reference = found.hasHistory() && !baseline.isEmpty()
                ? "the " + predicted + " that the baseline and the canaries' history predict"
                : nameReference(false);
        String measured = GroupFigures.append(
                describe(what, relative, guard, reference),
                describeDuration(found.selectCompared(own).stream().map(InstanceShift.Observed::after), unitSeconds),
                describeDuration(
                        baseline.isEmpty()
                                ? found.selectCompared(own).stream().map(InstanceShift.Observed::before)
                                : found.selectCompared(others).stream().map(InstanceShift.Observed::after),
                        unitSeconds),
                !baseline.isEmpty());
        boolean warmsUp = metrics.byRoute()
                && found.points() < POINTS_OF_WARM_UP
                && measureRecovery(found.selectCompared(own)) > allowed;
        if (found.exceeds(allowed, ALPHA) && !warmsUp) return verdict(guard, Verdict.REGRESSION, relative, measured);
        return found.shift() + (found.points() < POINTS_ENOUGH ? found.error() : 0) <= allowed
                ? verdict(guard, Verdict.OK, relative, measured)
                : verdict(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this is not certain yet");
    }

    private static double measureRecovery(List<InstanceShift.Observed> canaries) {
        return canaries.stream()
                .map(InstanceShift.Observed::after)
                .mapToDouble(points -> points[0] - points[points.length - 1])
                .average()
                .orElse(0);
    }

    private static String describeDuration(Stream<double[]> logarithms, double unitSeconds) {
        double typical = Moments.mean(
                Points.known(logarithms.mapToDouble(Moments::median).toArray()));
        return GroupFigures.format(1_000 * unitSeconds * StrictMath.exp(typical), " ms");
    }

    private List<InstanceShift.Observed> readLatencies(
            Guard guard, List<String> instances, ToDoubleBiFunction<String, Long> duration) {
        long[] history = endsOfHistory();
        long[] after = endsAfter();
        List<InstanceShift.Observed> observed = new ArrayList<>();
        for (String id : instances) {
            query.checkLimit();
            LongToDoubleFunction own = end -> duration.applyAsDouble(id, end);
            double[] calm = Points.known(PastIncidents.remove(guard, read(history, own), 2));
            double[] before = Arrays.copyOfRange(calm, Math.max(0, calm.length - STEPS_BEFORE), calm.length);
            observed.add(new InstanceShift.Observed(Points.logarithms(before), Points.logarithms(read(after, own))));
        }
        return observed;
    }

    /** Returns a verdict if the canaries keep a smaller share of some requests than both the baseline and they themselves before. */
    private Optional<GuardVerdict> findLoss(Guard guard, Selector requests, Selector kept, String lost) {
        StepTotals all = query.totals(requests);
        StepTotals accepted = query.totals(kept);
        CountSeries own = readRejected(all, accepted, canaries, endsAfter());
        CountSeries control = readRejected(all, accepted, baseline, endsAfter());
        List<CountSeries.Incident> shared = control.findIncidents().stream()
                .map(CountSeries.Incident::widen)
                .toList();
        Count now = own.without(shared).sum();
        Count others = control.without(shared).sum();
        Count before = readRejected(all, accepted, canaries, endsOfHistory()).sumCurrentState();
        Count usual = others.exposure() == 0 || before.rate() > others.rate() ? before : others;
        double limit = usual.rate() + REJECTED_SHARE_MAX;
        // One stray response is tolerated.
        if (!(now.events() - 1 > Math.max(limit, (1 + guard.margin()) * usual.rate()) * now.exposure()))
            return Optional.empty();
        long steps = own.without(shared).points().stream()
                .filter(each -> each.rate() > limit)
                .count();
        boolean proven = steps >= Math.max(REJECTING_STEPS_MIN, own.size() / REJECTING_STEPS_DIVISOR)
                && SequentialCounts.test(now, usual, guard.margin(), 1, 0, ALPHA)
                        .regression();
        return Optional.of(verdict(
                guard,
                proven ? Verdict.REGRESSION : Verdict.INCONCLUSIVE,
                (1 - now.rate()) / (1 - usual.rate()) - 1,
                lost + " rose from " + Math.round(100 * usual.rate()) + "% to " + Math.round(100 * now.rate()) + "%"));
    }

    private static CountSeries readRejected(StepTotals all, StepTotals accepted, List<String> instances, long[] ends) {
        List<Count> points = new ArrayList<>();
        for (long end : ends) {
            double requests = all.countAll(instances, end);
            points.add(new Count(Math.max(0, requests - accepted.countAll(instances, end)), requests));
        }
        return new CountSeries(points);
    }

    private GuardVerdict evaluateThroughput(Guard guard, HttpMetrics metrics, boolean isIdle) {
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
        for (Completed each : List.of(recent, all)) {
            if (each.expected >= EXPECTED_MIN && each.actual <= STALL_SHARE * each.expected) {
                if (isIdle && !isRefusing(each, metrics))
                    return verdict(guard, Verdict.INCONCLUSIVE, each.actual / each.expected - 1, IDLE);
                if (query.mayLackReports(each.windowMillis)) return reportRefusedReports(guard);
                return verdict(
                        guard,
                        observed >= stall
                                        && StallDetector.keptServing(
                                                requests,
                                                baseline,
                                                newest(
                                                        endsAfter(),
                                                        query.steps().count(stall)))
                                ? Verdict.FAST_FAIL
                                : Verdict.INCONCLUSIVE,
                        each.actual / each.expected - 1,
                        "the canaries stopped responding: they completed " + Math.round(each.actual)
                                + " requests instead of about " + Math.round(each.expected)
                                + " (4xx responses and abandoned requests do not count)");
            }
        }
        double relative = all.actual / all.expected - 1;
        double least = (1 - guard.margin()) * all.expected;
        String measured = describe("the rate of requests", relative, guard, nameReference(all.hasHistory)) + ": "
                + Math.round(all.actual) + " completed, " + Math.round(all.expected) + " expected";
        if (all.actual >= least || (isIdle && !isRefusing(all, metrics)))
            return verdict(guard, Verdict.OK, relative, measured);
        if (query.mayLackReports(observed)) return reportRefusedReports(guard);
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

    /** Returns whether the missing requests did arrive, and were refused or abandoned. */
    private boolean isRefusing(Completed accepted, HttpMetrics metrics) {
        double arrived = countCompleted(query.totals(metrics.all()), accepted.windowMillis).actual;
        return 2 * (arrived - accepted.actual) > accepted.expected - accepted.actual;
    }

    /** The requests of all canaries in a window. {@code expected} is NaN if there is nothing to compare with. */
    private record Completed(long windowMillis, double actual, double expected, boolean hasHistory) {}

    private Completed countCompleted(StepTotals requests, long windowMillis) {
        if (windowMillis == 0) return new Completed(0, 0, Double.NaN, false);
        long[] window = newest(endsAfter(), query.steps().count(windowMillis));
        ToDoubleFunction<String> now = id ->
                Arrays.stream(read(window, end -> requests.count(id, end))).sum();
        ToDoubleFunction<String> usual = id -> readUsualPerStep(requests, id) * window.length;
        // An instance that has never sent the metric, such as a worker, serves no requests.
        List<String> serving = canaries.stream().filter(requests::isSentBy).toList();
        double own = average(serving, usual);
        List<String> reference = selectBaseline(requests, window[0]);
        double others = average(reference, now);
        // A baseline that was nearly idle before would otherwise make any expectation possible.
        double scaled =
                baseline.isEmpty() ? own : Math.min(own * others / average(reference, usual), Math.max(own, others));
        boolean history = !Double.isNaN(scaled);
        return new Completed(
                windowMillis,
                serving.stream().mapToDouble(now).sum(),
                (history ? scaled : others) * serving.size(),
                history);
    }

    /** Leaves out the instances that missed the start of a window, unless all did. They would look like a fall in the load. */
    private List<String> selectBaseline(StepTotals requests, long firstEndMillis) {
        List<String> present = baseline.stream()
                .filter(id -> requests.wasSentBefore(id, firstEndMillis))
                .toList();
        return present.isEmpty() ? baseline : present;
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

    /** Returns the undisturbed steps, and the latest ones. Those show whether an earlier rollout has ended an incident. */
    long[] endsOfHistory() {
        long[] undisturbed = StageReadings.endsBefore(
                change.beforeMillis(query.steps()), query.steps().millis(), disturbances);
        return LongStream.concat(LongStream.of(undisturbed), LongStream.of(newest(endsJustBefore(), STEPS_LATEST)))
                .distinct()
                .sorted()
                .toArray();
    }

    /** Includes the time of earlier rollouts, unless one was just rolled back. */
    private long[] endsJustBefore() {
        long last = change.beforeMillis(query.steps());
        if (change.calmMillis() > last) return endsBefore();
        return newest(StageReadings.endsBefore(last, query.steps().millis(), Disturbances.NONE), STEPS_BEFORE);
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

    private String nameReference(boolean history) {
        return baseline.isEmpty()
                ? "the time before"
                : history ? "the baseline, allowing for their usual difference" : "the baseline";
    }

    private static String describe(String what, double relative, Guard guard, String reference) {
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

    private GuardVerdict reportRefusedReports(Guard guard) {
        return verdict(guard, Verdict.INCONCLUSIVE, Double.NaN, StallDetector.REPORTS_REFUSED);
    }

    private GuardVerdict reportMissingData(Guard guard) {
        return verdict(
                guard,
                Verdict.INCONCLUSIVE,
                Double.NaN,
                baseline.isEmpty()
                        ? "there is no baseline, and too few requests are known from before or after the change"
                        : "there are too few requests to compare, not counting health probes");
    }
}

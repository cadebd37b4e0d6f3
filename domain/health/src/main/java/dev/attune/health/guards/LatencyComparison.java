package dev.attune.health.guards;

import dev.attune.health.verdict.GroupFigures;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.PastIncidents;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import dev.attune.signals.statistic.InstanceShift;
import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.Points;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The sequential test of the guard of latency, which proves a small slowdown from the differences between instances and steps. It uses the
 * history from before the change if there is one, and needs none while there is a baseline. A view of the store. Not thread-safe.
 */
record LatencyComparison(StageGroups groups, HttpMetrics metrics, Guard guard) {
    private static final int STEPS_OF_LIMIT = 6;
    private static final int USUAL_INSTANCES_MAX = 20;
    /** The level of one test at the margin. A harmless release is a whole margin away from it. */
    private static final double ALPHA = 0.005;
    /** From this many points on, an estimate within the margin passes even if it is uncertain. */
    private static final int POINTS_ENOUGH = 18;
    /** Until then, canaries that are getting faster again may be refilling a cache or a pool. */
    private static final int POINTS_OF_WARM_UP = 12;

    /** Returns a verdict if the mean duration of the canaries' latest minute is past the guard's limit. */
    Optional<GuardVerdict> checkLimit() {
        long[] minute = StageGroups.takeNewest(groups.endsAfter(), STEPS_OF_LIMIT);
        if (Double.isNaN(guard.limit()) || minute.length < StageGroups.STEPS_LATEST) return Optional.empty();
        double mean = metrics.measureSeconds(groups.query(), groups.canaries(), minute);
        if (!Double.isFinite(mean) || !guard.breaks(mean)) return Optional.empty();
        return Optional.of(groups.report(
                guard,
                Verdict.FAST_FAIL,
                Double.NaN,
                "the mean duration of " + GroupFigures.format(1_000 * mean, " ms") + " is past the limit of "
                        + GroupFigures.format(1_000 * guard.limit(), " ms")));
    }

    /** With several routes, the plain mean is noisy. Unless routes are compared, it still fails a release that makes a rare one much slower. */
    GuardVerdict evaluate() {
        SignalQuery query = groups.query();
        StepTotals seconds = metrics.readSeconds(query::totals);
        StepTotals requests = query.totals(metrics.timed());
        GuardVerdict plain = compare(
                groups.canaries(),
                groups.baseline(),
                "the typical duration",
                1,
                (id, end) -> requests.count(id, end) > 0
                        ? Math.max(RouteLatencies.SECONDS_MIN, seconds.sum(id, end) / requests.count(id, end))
                        : Double.NaN);
        if (plain.verdict().rollsBack() && !metrics.byRoute()) return plain;
        RouteLatencies routes = new RouteLatencies(
                query,
                metrics,
                Stream.concat(groups.baseline().stream(), groups.canaries().stream())
                        .toList(),
                USUAL_INSTANCES_MAX,
                LongStream.concat(LongStream.of(groups.endsBefore()), LongStream.of(groups.endsAfter()))
                        .toArray());
        List<String> canaries = selectWithRoutes(groups.canaries(), groups.endsAfter());
        List<String> baseline = selectWithRoutes(groups.baseline(), groups.endsAfter());
        boolean isComparable = !canaries.isEmpty()
                && !(groups.baseline().isEmpty() ? selectWithRoutes(canaries, groups.endsBefore()) : baseline)
                        .isEmpty();
        return routes.hasSeveralRoutes() && isComparable
                ? compare(
                        canaries,
                        baseline,
                        "the typical duration for the same mix of routes",
                        routes.usualSeconds(),
                        routes::read)
                : plain;
    }

    /** In a large fleet, only some instances of each group have routes. */
    private List<String> selectWithRoutes(List<String> group, long[] ends) {
        return group.stream()
                .filter(id -> ends.length == 0 || groups.query().hasRoutes(id, ends[0]))
                .toList();
    }

    /** @param unitSeconds the unit of {@code duration} */
    private GuardVerdict compare(
            List<String> canaries,
            List<String> baseline,
            String what,
            double unitSeconds,
            ToDoubleBiFunction<String, Long> duration) {
        List<InstanceShift.Observed> own = read(canaries, duration);
        List<InstanceShift.Observed> others = read(baseline, duration);
        InstanceShift found = InstanceShift.estimate(own, others).orElse(null);
        if (found == null) return groups.reportMissingData(guard);
        own = found.selectCompared(own);
        others = found.selectCompared(others);
        double allowed = StrictMath.log1p(guard.margin());
        double relative = StrictMath.expm1(found.shift());
        String predicted = describe(own, InstanceShift.Observed::after, unitSeconds / (1 + relative));
        String reference = found.hasHistory() && !baseline.isEmpty()
                ? "the " + predicted + " that the baseline and the canaries' history predict"
                : groups.nameReference(false);
        String measured = GroupFigures.append(
                StageGroups.describe(what, relative, guard, reference),
                describe(own, InstanceShift.Observed::after, unitSeconds),
                baseline.isEmpty()
                        ? describe(own, InstanceShift.Observed::before, unitSeconds)
                        : describe(others, InstanceShift.Observed::after, unitSeconds),
                !baseline.isEmpty());
        double recovery = own.stream()
                .map(InstanceShift.Observed::after)
                .mapToDouble(points -> points[0] - points[points.length - 1])
                .average()
                .orElse(0);
        boolean warmsUp = metrics.byRoute() && found.points() < POINTS_OF_WARM_UP && recovery > allowed;
        if (found.exceeds(allowed, ALPHA) && !warmsUp)
            return groups.report(guard, Verdict.REGRESSION, relative, measured);
        return found.shift() + (found.points() < POINTS_ENOUGH ? found.error() : 0) <= allowed
                ? groups.report(guard, Verdict.OK, relative, measured)
                : groups.report(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this is not certain yet");
    }

    private static String describe(
            List<InstanceShift.Observed> group,
            Function<InstanceShift.Observed, double[]> logarithms,
            double unitSeconds) {
        double typical = Moments.mean(Points.known(
                group.stream().map(logarithms).mapToDouble(Moments::median).toArray()));
        return GroupFigures.format(1_000 * unitSeconds * StrictMath.exp(typical), " ms");
    }

    private List<InstanceShift.Observed> read(List<String> instances, ToDoubleBiFunction<String, Long> duration) {
        long[] history = groups.endsOfHistory();
        long[] after = groups.endsAfter();
        List<InstanceShift.Observed> observed = new ArrayList<>();
        for (String id : instances) {
            groups.query().checkLimit();
            Function<long[], double[]> known = ends -> Points.known(LongStream.of(ends)
                    .mapToDouble(end -> duration.applyAsDouble(id, end))
                    .toArray());
            double[] calm = Points.known(PastIncidents.remove(guard, known.apply(history), 2));
            double[] before =
                    Arrays.copyOfRange(calm, Math.max(0, calm.length - StageGroups.STEPS_BEFORE), calm.length);
            observed.add(new InstanceShift.Observed(Points.logarithms(before), Points.logarithms(known.apply(after))));
        }
        return observed;
    }
}

package dev.attune.autopilot.verdicts;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.health.guards.GuardSampler;
import dev.attune.health.guards.GuardSampler.GroupValues;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.Guard;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Collects the chart points of a rollout's guards. They are stored with each verdict, so their number is limited. Not thread-safe. */
final class GuardCharts {
    private static final int CHARTS_MAX = 24;
    private static final int POINTS_MAX = 60;
    private static final int STEPS_BEFORE = 12;
    private static final MathContext DIGITS = new MathContext(5);

    private record Name(SignalScope scope, String guard) {}

    private final Map<Name, List<GroupValues>> charts = new HashMap<>();
    private long step = -1;

    /** Starts empty charts if the rollout has moved on. The verdict of each step holds only that step's points. */
    void moveTo(long rolloutStep) {
        if (step != rolloutStep) charts.values().forEach(List::clear);
        step = rolloutStep;
    }

    /** Adds the current values. A new chart also gets the values from just before. */
    void record(SignalScope scope, List<GuardSpec> guards, GuardSampler sampler) {
        for (GuardSpec guard : guards) {
            Name name = new Name(scope, guard.guard().name());
            boolean isNew = !charts.containsKey(name);
            if (isNew && charts.size() >= CHARTS_MAX) continue;
            List<GroupValues> points = charts.computeIfAbsent(name, absent -> new ArrayList<>());
            for (int ago = isNew ? STEPS_BEFORE : 0; ago >= 0; ago--) points.add(sampler.sample(guard, ago));
            if (points.size() > POINTS_MAX) points.remove(findDensest(points));
        }
    }

    /** Returns the index of the oldest point whose removal leaves the smallest gap. */
    private static int findDensest(List<GroupValues> points) {
        return IntStream.range(1, points.size() - 1)
                .boxed()
                .min(Comparator.comparingLong(
                        i -> points.get(i + 1).atMillis() - points.get(i - 1).atMillis()))
                .orElseThrow();
    }

    /** Returns what a guard measures, with its points; null for a guard without numbers. */
    StageAssessment.@Nullable Metric describe(SignalScope scope, GuardSpec spec) {
        if (spec instanceof GuardSpec.Level level)
            return toMetric(scope, spec, level.expression().text(), null);
        if (spec instanceof GuardSpec.PromQl promQl)
            return toMetric(scope, spec, promQl.query().text(), null);
        if (spec instanceof GuardSpec.Events counted)
            return counted.exposure() == null
                    ? toMetric(scope, spec, counted.events().toString(), "per-second")
                    : toMetric(scope, spec, counted.events() + " / " + counted.exposure(), "share");
        if (!(spec instanceof GuardSpec.Http http)) return null;
        return switch (http.aspect()) {
            case ERRORS -> toMetric(scope, spec, "http:errors", "share");
            case LATENCY -> toMetric(scope, spec, "http:latency", "seconds");
            case THROUGHPUT -> toMetric(scope, spec, "http:throughput", "per-second");
        };
    }

    private StageAssessment.Metric toMetric(
            SignalScope scope, GuardSpec spec, String expression, @Nullable String unit) {
        var guard = spec.guard();
        List<StageAssessment.Point> points = toPoints(charts.getOrDefault(new Name(scope, guard.name()), List.of()));
        return new StageAssessment.Metric(
                expression,
                guard.scale().name().toLowerCase(Locale.ROOT),
                round(guard.limit()),
                round(computeToleratedChange(spec)),
                unit,
                points,
                null);
    }

    /** Returns the chart of a route that decided a verdict. */
    static StageAssessment.Metric describe(StageReview.Chart chart) {
        return new StageAssessment.Metric(
                chart.isDuration() ? "http:latency" : "http:throughput",
                "ratio",
                null,
                null,
                chart.isDuration() ? "seconds" : "per-second",
                toPoints(chart.points()),
                chart.route());
    }

    private static List<StageAssessment.Point> toPoints(List<GroupValues> values) {
        return values.stream()
                .map(each -> new StageAssessment.Point(each.atMillis(), round(each.canary()), round(each.baseline())))
                .toList();
    }

    private static double computeToleratedChange(GuardSpec spec) {
        Guard guard = spec.guard();
        if (spec instanceof GuardSpec.Http http && http.aspect() == GuardSpec.Http.Aspect.THROUGHPUT)
            return -guard.margin();
        int sign = guard.worse().sign();
        boolean linear = guard.scale() == Guard.Scale.PLAIN || spec instanceof GuardSpec.PromQl;
        return linear ? sign * guard.margin() : Math.pow(1 + guard.margin(), sign) - 1;
    }

    private static @Nullable Double round(double value) {
        return Double.isFinite(value) ? new BigDecimal(value, DIGITS).doubleValue() : null;
    }
}

package dev.attune.health.guards;

import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import java.util.List;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures what a guard compares, for the canaries and for the baseline. The values are for charts, not for verdicts. Not thread-safe. */
public final class GuardSampler {
    /** Counters are averaged over this many steps, because OpenTelemetry reports once a minute by default. */
    private static final int WINDOW_STEPS = 6;

    private static final int INSTANCES_MAX = 100;

    private final StageAnalysis stage;
    private final SignalQuery query;
    private final SentMetrics sent;

    public GuardSampler(StageAnalysis stage) {
        this.stage = stage;
        this.query = stage.query();
        this.sent = stage.store().metricNames(stage.nowMillis());
    }

    /** The values of both groups at one time. An unknown value is NaN. */
    public record GroupValues(long atMillis, double canary, double baseline) {}

    /** Returns the values of so many steps ago. PromQL has only current values; alerts and new errors have none. */
    public GroupValues sample(GuardSpec guard, int stepsAgo) {
        long end =
                query.steps().windowEndMillis(stage.nowMillis()) - query.steps().times(stepsAgo);
        List<String> canary = stage.fleet().on(ComparisonSide.CANARY);
        List<String> baseline = stage.fleet().on(ComparisonSide.BASELINE);
        if (guard instanceof GuardSpec.PromQl promQl && stepsAgo == 0)
            return new ExternalGuardEvaluator(query, canary, baseline, stage.change()).sample(promQl);
        GuardSpec resolved = HttpMetrics.resolve(guard, sent);
        return new GroupValues(end, measure(resolved, canary, end), measure(resolved, baseline, end));
    }

    private double measure(GuardSpec guard, List<String> group, long end) {
        List<String> instances = group.subList(0, Math.min(INSTANCES_MAX, group.size()));
        if (guard instanceof GuardSpec.Level level) {
            SignalQuery then = query.at(query.steps().evaluationMillis(end));
            return instances.stream()
                    .mapToDouble(id -> level.expression()
                            .evaluate(then.onInstance(id), stage.facts())
                            .value())
                    .filter(Double::isFinite)
                    .average()
                    .orElse(Double.NaN);
        }
        if (guard instanceof GuardSpec.Events events) {
            Selector exposure = events.exposure();
            return exposure == null
                    ? measureRate(events.events(), instances, end)
                    : sumSinceChange(events.events(), instances, end) / sumSinceChange(exposure, instances, end);
        }
        HttpMetrics metrics = HttpMetrics.find(sent).orElse(null);
        if (metrics == null || !(guard instanceof GuardSpec.Http http)) return Double.NaN;
        return http.aspect() == GuardSpec.Http.Aspect.THROUGHPUT
                ? measureRate(metrics.all(), instances, end)
                : measureLatency(metrics, instances, end);
    }

    /** Gives both groups the same mix of routes, as the guard does. */
    private double measureLatency(HttpMetrics metrics, List<String> instances, long end) {
        long[] ends = IntStream.range(0, WINDOW_STEPS)
                .mapToLong(step -> end - query.steps().times(step))
                .toArray();
        List<String> both = Stream.of(ComparisonSide.CANARY, ComparisonSide.BASELINE)
                .flatMap(side -> stage.fleet().on(side).stream())
                .toList();
        double seconds =
                new RouteLatencies(query, metrics, both, 2 * INSTANCES_MAX, ends).estimateSeconds(instances, ends);
        // Without routes, only the plain mean is known.
        return Double.isNaN(seconds) ? metrics.measureSeconds(query, instances, ends) : seconds;
    }

    /** Returns the events per second and instance. Instances without reports from before the window are left out. */
    private double measureRate(Selector counter, List<String> instances, long end) {
        StepTotals totals = query.totals(counter);
        long window = query.steps().times(WINDOW_STEPS);
        List<String> known = instances.stream()
                .filter(id -> read(totals::count, id, end - window).findAny().isPresent())
                .toList();
        return sum(totals::count, known, end) / known.size() / (window / 1_000.0);
    }

    /** Leaves out the steps before the change, as a verdict does. They would dilute the share that it names. */
    private double sumSinceChange(Selector counter, List<String> instances, long end) {
        StepTotals totals = query.totals(counter);
        long first = stage.change().settledMillis() + query.steps().millis();
        return sum((id, step) -> end < first || step >= first ? totals.count(id, step) : Double.NaN, instances, end);
    }

    private double sum(ToDoubleBiFunction<String, Long> perStep, List<String> instances, long end) {
        return instances.stream().flatMapToDouble(id -> read(perStep, id, end)).sum();
    }

    private DoubleStream read(ToDoubleBiFunction<String, Long> perStep, String instance, long end) {
        return IntStream.range(0, WINDOW_STEPS)
                .mapToDouble(step ->
                        perStep.applyAsDouble(instance, end - query.steps().times(step)))
                .filter(Double::isFinite);
    }
}

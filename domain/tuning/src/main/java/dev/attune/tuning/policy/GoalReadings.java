package dev.attune.tuning.policy;

import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.statistic.Moments;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.GoalController;
import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.decision.Tick;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the inputs of a goal policy that are not plain expressions: outliers, the trend and the completed work. Not thread-safe. */
record GoalReadings(TuningPolicy policy, Method.ByGoal method, SignalQuery query, Facts facts) {
    private static final int INSTANCES_MIN = 3;

    /** An outlier is worse than the median of the other instances by this factor. */
    private static final double OUTLIER_FACTOR = 1.5;

    /** A service fails when its work waits this many times as long as it runs. */
    private static final double FAILING_WAIT = 7;

    /** Adds the inputs to the evaluated expressions. If there are outliers, it replaces the metric with that of the others. */
    void addTo(Map<String, Evaluation> signals) {
        SignalQuery usual = query;
        List<Evaluation.Input> outliers = findOutliers(signals.get("metric"));
        if (!outliers.isEmpty()) {
            SignalQuery others = query.without(
                    outliers.stream().map(Evaluation.Input::question).toList());
            Evaluation metric = method.metric().evaluate(others, facts);
            if (!metric.isMissing() && method.goal().excess(metric.value()) <= 0) {
                usual = others;
                signals.put("metric", metric);
                signals.put(Tick.OUTLIERS, new Evaluation(outliers.size(), "", outliers));
            }
        }
        long ago = Tick.BEFORE_TICKS * policy.rhythm().tickMillis();
        Evaluation before = method.metric().evaluate(usual.at(query.nowMillis() - ago), facts);
        if (!before.isMissing()) signals.put(Tick.BEFORE, before);
        Expression completed = method.throughput();
        if (completed == null) return;
        double throughput = completed.evaluate(usual.betweenReports(), facts).value()
                / Math.max(1, usual.instanceIds().size());
        if (Double.isFinite(throughput)) signals.put(Tick.THROUGHPUT, new Evaluation(throughput, "", List.of()));
        double seconds = measureWorkSeconds(usual, completed, throughput);
        if (Double.isFinite(seconds)) signals.put(Tick.WORK_SECONDS, new Evaluation(seconds, "", List.of()));
        double overload = measureOverload(usual, signals, seconds);
        if (Double.isFinite(overload)) signals.put(Tick.OVERLOAD, new Evaluation(overload, "", List.of()));
    }

    /** Returns the work that arrives and waits as a multiple of what the pool completes; NaN unless the metric is that of a known queue. */
    private double measureOverload(SignalQuery usual, Map<String, Evaluation> signals, double workSeconds) {
        List<Selector> selectors = method.metric().selectors();
        if (selectors.size() != 1) return Double.NaN;
        Selector queue = selectors.getFirst();
        double waiting = read(signals, "metric");
        if (queue.metric().startsWith("adapter_") && queue.metric().endsWith("_waiting"))
            return 1 + measureGrowth(signals) + weighBacklog(waiting / read(signals, GoalController.PROXY));
        if (!queue.metric().equals("hikaricp_connections_acquire_seconds")) return Double.NaN;
        // This timer also counts the requests that time out.
        double arrivals = usual.betweenReports()
                        .rate(queue, method.metric().longestWindowMillis())
                        .value()
                / usual.instanceIds().size();
        return arrivals / read(signals, Tick.THROUGHPUT) + weighBacklog(waiting / workSeconds);
    }

    /** Returns by what share more work has arrived at a queue than has left it. */
    private double measureGrowth(Map<String, Evaluation> signals) {
        double seconds = Tick.BEFORE_TICKS * policy.rhythm().tickMillis() / 1_000.0;
        double growth =
                (read(signals, "metric") - read(signals, Tick.BEFORE)) / seconds / read(signals, Tick.THROUGHPUT);
        return growth > 0 ? growth : 0;
    }

    /** A busy pool has a short queue by chance, so that counts for little. */
    private static double weighBacklog(double relativeWait) {
        return StrictMath.pow(relativeWait / FAILING_WAIT, 2);
    }

    private static double read(Map<String, Evaluation> signals, String name) {
        Evaluation found = signals.get(name);
        return found == null ? Double.NaN : found.value();
    }

    /** The timers of the presets exclude the wait for the pool, which other timers may not. Little's law works for any pool. */
    private double measureWorkSeconds(SignalQuery usual, Expression completed, double throughput) {
        long window = completed.longestWindowMillis();
        List<Selector> counted = completed.selectors();
        if (method.preset() && counted.size() == 1 && counted.get(0).metric().endsWith("_seconds"))
            return usual.avg(counted.get(0), window).value();
        Expression proxy = method.proxy();
        if (proxy == null || proxy.selectors().size() != 1) return Double.NaN;
        return usual.avg(proxy.selectors().get(0), window).value() / throughput;
    }

    /** Returns the instances that miss the goal by far, if they are at most a third of all. */
    private List<Evaluation.Input> findOutliers(@Nullable Evaluation metric) {
        Goal goal = method.goal();
        if (metric == null || metric.isMissing() || goal.excess(metric.value()) <= 0 || protectsEachInstance())
            return List.of();
        Map<String, Double> values = new TreeMap<>();
        for (String id : query.instanceIds()) {
            Evaluation own = method.metric().evaluate(query.onInstance(id), facts);
            if (!own.isMissing()) values.put(id, own.value());
        }
        if (values.size() < INSTANCES_MIN) return List.of();
        double median = Moments.median(
                values.values().stream().mapToDouble(each -> each).toArray());
        List<Evaluation.Input> outliers = new ArrayList<>();
        values.forEach((id, value) -> {
            boolean far =
                    goal.wantedChange(value) < 0 ? value > median * OUTLIER_FACTOR : value * OUTLIER_FACTOR < median;
            if (far && goal.excess(value) > 0) outliers.add(new Evaluation.Input(id, new Reading(value, 1, 1, "")));
        });
        return outliers.size() * INSTANCES_MIN <= values.size() ? outliers : List.of();
    }

    /** Returns whether the goal is a safety limit, such as heap usage, that is relieved by lowering the key. */
    private boolean protectsEachInstance() {
        Goal goal = method.goal();
        boolean lowers = policy.action().range().map(ValueRange::relief).orElseThrow() == ValueRange.Relief.DOWN
                || method.helps() < 0
                || method.gain() * goal.wantedChange(goal.value()) < 0;
        return goal.kind() == Goal.Kind.HARD && lowers;
    }
}

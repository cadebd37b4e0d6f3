package dev.attune.health.guards;

import dev.attune.health.work.Convention;
import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the work of instances by route and step. A view of the store. Not thread-safe. */
final class TrafficReader {
    private static final int INSTANCES_MAX = 50;
    private static final int STEPS_PER_REPORT_MAX = 6;

    private final SignalQuery query;
    private final StepTotals all;
    private final List<Source> sources;
    private final List<Source> totals;

    /** @param seconds null if the sums have not arrived */
    private record Source(
            HttpMetrics.Group group,
            boolean isBreakdown,
            StepTotals counts,
            @Nullable StepTotals seconds) {}

    TrafficReader(SignalQuery query, HttpMetrics metrics, SentMetrics sent) {
        this.query = query;
        all = query.totals(metrics.all());
        sources = listSources(query::routes, metrics);
        HttpMetrics.findBreakdown(sent).ifPresent(each -> sources.addAll(listSources(query::routes, each)));
        sources.removeIf(each -> each.isBreakdown && each.group.operation().equals(Period.UNMATCHED));
        totals = listSources(query::totals, metrics);
    }

    private static List<Source> listSources(Function<Selector, StepTotals> select, HttpMetrics metrics) {
        List<Source> sources = new ArrayList<>();
        Convention convention = metrics.convention();
        Map<HttpMetrics.Group, StepTotals> durations = select.apply(metrics.durations())
                .scaleSums(convention.unitSeconds())
                .splitBy(metrics::findGroup);
        select.apply(metrics.all())
                .splitBy(metrics::findGroup)
                .forEach((group, counts) ->
                        sources.add(new Source(group, convention.isBreakdown(), counts, durations.get(group))));
        return sources;
    }

    boolean hasRoutes() {
        return sources.stream().anyMatch(each -> !each.group.operation().equals(Period.UNMATCHED));
    }

    /** Returns false if the routes of the canaries were dropped, or those of their reference: the baseline, or else their history. */
    boolean knowsRoutes(StageGroups comparison) {
        long[] ends = comparison.endsAfter();
        return knowsRoutes(comparison.canaries(), ends)
                && (comparison.baseline().isEmpty()
                        ? knowsRoutes(comparison.canaries(), comparison.endsOfHistory())
                        : knowsRoutes(comparison.baseline(), ends));
    }

    private boolean knowsRoutes(List<String> group, long[] ends) {
        List<String> serving = group.stream().filter(all::isSentBy).toList();
        return serving.isEmpty() || ends.length == 0 || serving.stream().anyMatch(id -> query.hasRoutes(id, ends[0]));
    }

    /** OpenTelemetry reports once a minute by default. */
    int countStepsPerReport(List<String> instances) {
        return Math.min(
                STEPS_PER_REPORT_MAX,
                query.steps()
                        .count(all.intervalMillis(instances) - query.steps().millis() / 4));
    }

    int countStepsOfTwoReports(List<String> instances) {
        return (int) query.steps()
                .at(2 * all.intervalMillis(instances) + query.steps().millis() / 2);
    }

    /** Returns the steps that end at these times, of the instances with routes if there are any. An instance counts from its first report on. */
    List<Period> read(List<String> group, long[] ends) {
        if (ends.length == 0) return List.of();
        boolean hasRoutes = knowsRoutes(group, ends);
        List<String> instances = group.stream()
                .filter(id -> all.isSentBy(id) && (!hasRoutes || query.hasRoutes(id, ends[0])))
                .limit(INSTANCES_MAX)
                .toList();
        List<String> waiting = new ArrayList<>(instances);
        List<Period> steps = new ArrayList<>();
        for (long end : ends) {
            query.checkLimit();
            waiting.removeIf(id -> all.wasSentBefore(id, end));
            Map<String, Work> byRoute = new TreeMap<>();
            Work total = Work.NONE;
            for (Source source : hasRoutes ? sources : totals) {
                double count = source.counts.countAll(instances, end);
                if (count == 0) continue;
                double seconds = source.seconds == null ? 0 : source.seconds.sumAll(instances, end);
                Work work = Work.of(source.group.outcome(), count, seconds);
                byRoute.merge(source.group.operation(), work, Work::plus);
                if (!source.isBreakdown) total = total.plus(work);
            }
            Period step = Period.ofStep(instances.size() - waiting.size(), total, byRoute);
            steps.add(hasRoutes ? step : step.withoutOperations());
        }
        return steps;
    }
}

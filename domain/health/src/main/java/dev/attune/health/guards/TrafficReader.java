package dev.attune.health.guards;

import dev.attune.health.routes.Responses;
import dev.attune.health.routes.Traffic;
import dev.attune.model.signal.RouteLabels;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the HTTP responses of instances by route and step. A view of the store. Not thread-safe. */
final class TrafficReader {
    private static final int INSTANCES_MAX = 50;
    private static final int STEPS_PER_REPORT_MAX = 6;

    /** What Micrometer, OpenTelemetry and the Prometheus clients report if no handler matched, and Attune's clients beyond a limit. */
    private static final Set<String> NO_ROUTE = Set.of(
            "",
            "UNKNOWN",
            "REDIRECTION",
            "NOT_FOUND",
            "root",
            "/**",
            "/*",
            "/error",
            "none",
            "unmatched",
            RouteLabels.OVERFLOW);

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}]");

    private final SignalQuery query;
    private final StepTotals all;
    private final List<Source> sources;
    private final List<Source> totals;

    /** @param seconds null for error responses */
    private record Source(
            String route, String status, boolean abandoned, StepTotals counts, @Nullable StepTotals seconds) {}

    TrafficReader(SignalQuery query, HttpMetrics metrics) {
        this.query = query;
        all = query.totals(metrics.all());
        sources = listSources(query::routes, metrics);
        totals = listSources(query::totals, metrics);
    }

    private static List<Source> listSources(Function<Selector, StepTotals> select, HttpMetrics metrics) {
        List<Source> sources = new ArrayList<>();
        Map<List<String>, StepTotals> durations =
                select.apply(metrics.seconds()).splitBy(metrics.responseLabels());
        select.apply(metrics.all()).splitBy(metrics.responseLabels()).forEach((labels, counts) -> {
            sources.add(new Source(
                    nameRoute(labels), labels.get(1), metrics.isAbandoned(labels), counts, durations.get(labels)));
        });
        return sources;
    }

    /** Returns the route with these values of the {@link HttpMetrics#responseLabels}. */
    static String nameRoute(List<String> labels) {
        String path = labels.get(0);
        if (NO_ROUTE.contains(path)) return Traffic.UNMATCHED;
        return CONTROL.matcher((labels.get(2) + labels.get(3) + " " + path).strip())
                .replaceAll("?");
    }

    boolean hasRoutes() {
        return sources.stream().anyMatch(each -> !each.route.equals(Traffic.UNMATCHED));
    }

    /** Returns false if the routes of the canaries were dropped, or those of their reference: the baseline, or else their history. */
    boolean knowsRoutes(HttpGuardEvaluator comparison) {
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

    /** Returns the steps that end at these times, of the instances with routes if there are any. An instance counts from its first report on. */
    List<Traffic> read(List<String> group, long[] ends) {
        if (ends.length == 0) return List.of();
        boolean hasRoutes = knowsRoutes(group, ends);
        List<String> instances = group.stream()
                .filter(id -> all.isSentBy(id) && (!hasRoutes || query.hasRoutes(id, ends[0])))
                .limit(INSTANCES_MAX)
                .toList();
        List<String> waiting = new ArrayList<>(instances);
        List<Traffic> steps = new ArrayList<>();
        for (long end : ends) {
            query.checkLimit();
            waiting.removeIf(id -> all.wasSentBefore(id, end));
            Map<String, Responses> byRoute = new LinkedHashMap<>();
            for (Source source : hasRoutes ? sources : totals) {
                double count = source.counts.countAll(instances, end);
                if (count == 0) continue;
                double seconds = source.seconds == null ? 0 : source.seconds.sumAll(instances, end);
                Responses responses = source.abandoned
                        ? Responses.ofAbandoned(count, seconds)
                        : Responses.of(source.status, count, seconds);
                byRoute.merge(source.route, responses, Responses::plus);
            }
            Traffic step = new Traffic(byRoute, instances.size() - waiting.size());
            steps.add(hasRoutes ? step : step.withoutRoutes());
        }
        return steps;
    }
}

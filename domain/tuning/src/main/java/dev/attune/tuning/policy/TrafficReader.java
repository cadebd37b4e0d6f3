package dev.attune.tuning.policy;

import dev.attune.model.signal.RouteLabels;
import dev.attune.tuning.signal.SignalQuery;
import dev.attune.tuning.signal.StepTotals;
import dev.attune.tuning.traffic.Responses;
import dev.attune.tuning.traffic.Traffic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    private final List<Source> sources = new ArrayList<>();

    /** @param seconds null for error responses */
    private record Source(
            String route, String status, boolean abandoned, StepTotals counts, @Nullable StepTotals seconds) {}

    TrafficReader(SignalQuery query, HttpMetrics metrics) {
        this.query = query;
        all = query.totals(metrics.all());
        Map<List<String>, StepTotals> durations =
                query.totals(metrics.seconds()).splitBy(metrics.responseLabels());
        all.splitBy(metrics.responseLabels()).forEach((labels, counts) -> {
            String path = labels.get(0);
            String name = (labels.get(2) + labels.get(3) + " " + path).strip();
            String route = NO_ROUTE.contains(path)
                    ? Traffic.UNMATCHED
                    : CONTROL.matcher(name).replaceAll("?");
            sources.add(new Source(route, labels.get(1), metrics.isAbandoned(labels), counts, durations.get(labels)));
        });
    }

    boolean hasRoutes() {
        return sources.stream().anyMatch(each -> !each.route.equals(Traffic.UNMATCHED));
    }

    /** OpenTelemetry reports once a minute by default. */
    int countStepsPerReport(List<String> instances) {
        return Math.min(
                STEPS_PER_REPORT_MAX,
                query.steps()
                        .count(all.intervalMillis(instances) - query.steps().millis() / 4));
    }

    /** Returns the steps that end at these times. An instance counts from its first report on. */
    List<Traffic> read(List<String> group, long[] ends) {
        List<String> instances =
                group.stream().filter(all::isSentBy).limit(INSTANCES_MAX).toList();
        List<String> waiting = new ArrayList<>(instances);
        List<Traffic> steps = new ArrayList<>();
        for (long end : ends) {
            query.checkLimit();
            waiting.removeIf(id -> all.wasSentBefore(id, end));
            Map<String, Responses> byRoute = new LinkedHashMap<>();
            for (Source source : sources) {
                double count = source.counts.countAll(instances, end);
                if (count == 0) continue;
                double seconds = source.seconds == null ? 0 : source.seconds.sumAll(instances, end);
                Responses responses = source.abandoned
                        ? Responses.ofAbandoned(count, seconds)
                        : Responses.of(source.status, count, seconds);
                byRoute.merge(source.route, responses, Responses::plus);
            }
            steps.add(new Traffic(byRoute, instances.size() - waiting.size()));
        }
        return steps;
    }
}

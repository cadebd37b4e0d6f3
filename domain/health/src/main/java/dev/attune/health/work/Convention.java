package dev.attune.health.work;

import dev.attune.model.signal.RouteLabels;
import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.RequestShape;
import dev.attune.signals.series.Selector;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How one library measures work: a row of {@link Conventions}.
 *
 * @param metric the histogram, and the labels of the status and the operation
 * @param unitSeconds the unit of its durations
 * @param abandonedStatuses what the status is if no response was sent
 * @param isBreakdown whether it only names the operations of requests that another metric counts too
 */
public record Convention(
        RequestMetric metric, double unitSeconds, List<String> abandonedStatuses, boolean isBreakdown) {
    private static final String EXCEPTION_LABEL = "exception";
    private static final List<String> METHOD_LABELS = List.of("method", "http_request_method", "http_method");
    private static final Set<String> NO_EXCEPTION = Set.of("", "none", "None");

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

    /** Returns the outcome of the requests in a series. */
    public WorkOutcome classify(Map<String, String> labels) {
        String status = labels.getOrDefault(metric.statusLabel(), "");
        if (abandonedStatuses.contains(status)) return WorkOutcome.ABANDONED;
        // A metric may have the status only for failures.
        WorkOutcome outcome = status.isEmpty() ? WorkOutcome.DONE : WorkOutcome.ofHttpStatus(status);
        String exception = labels.getOrDefault(EXCEPTION_LABEL, "");
        if (outcome != WorkOutcome.DONE || NO_EXCEPTION.contains(exception)) return outcome;
        return RouteLabels.CLIENT_LEFT.contains(exception) ? WorkOutcome.ABANDONED : WorkOutcome.FAILED;
    }

    /** Returns the operation of the requests in a series, such as {@code GET /orders}. */
    public String nameOperation(Map<String, String> labels) {
        String route = labels.getOrDefault(metric.routeLabel(), "");
        if (NO_ROUTE.contains(route)) return Period.UNMATCHED;
        StringBuilder name = new StringBuilder(isBreakdown ? "the route" : "");
        if (!isBreakdown) for (String each : METHOD_LABELS) name.append(labels.getOrDefault(each, ""));
        return CONTROL.matcher(name.append(' ').append(route).toString().strip())
                .replaceAll("?");
    }

    /** Returns the series of the metric, or of its counter with a suffix, without {@linkplain RouteLabels#PROBES probes}. */
    public Selector select(String suffix) {
        return Selector.of(metric.name() + suffix).without(metric.routeLabel(), RouteLabels.PROBES);
    }

    /** Returns the test for the series with one of some outcomes. */
    public Selector.LabelTest testFor(WorkOutcome first, WorkOutcome... others) {
        return new OutcomeTest(this, EnumSet.of(first, others));
    }

    private record OutcomeTest(Convention convention, Set<WorkOutcome> outcomes) implements Selector.LabelTest {
        @Override
        public boolean accepts(Map<String, String> labels) {
            return outcomes.contains(convention.classify(labels));
        }
    }

    /** Returns how its series add up to totals that still have their outcomes. */
    RequestShape toShape() {
        return new RequestShape(metric, select(""), labels -> {
            Map<String, String> statusOnly =
                    Map.of(metric.statusLabel(), labels.getOrDefault(metric.statusLabel(), ""));
            return classify(labels) == classify(statusOnly) ? List.of() : List.of(EXCEPTION_LABEL);
        });
    }
}

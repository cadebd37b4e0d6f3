package dev.attune.signals.series;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Says how the series of a request metric add up to an instance's totals. A total has the status, and sets apart what the guards leave out.
 *
 * @param counted leaves out probes
 * @param retained returns the further labels of a series that its total needs, because they decide the outcome
 */
public record RequestShape(
        RequestMetric metric, Selector counted, Function<Map<String, String>, List<String>> retained) {
    /** Spring's class of the status. */
    private static final String OUTCOME = "outcome";

    private static final String PROBE_ROUTE = "/actuator/health";

    /** Returns the labels of the total that a series belongs to. */
    SortedMap<String, String> reduce(SortedMap<String, String> labels) {
        SortedMap<String, String> total = new TreeMap<>(labels);
        List<String> further = retained.apply(labels);
        total.keySet().removeIf(each -> !isOfTotal(each) && !further.contains(each));
        if (!counted.acceptsLabels(labels)) total.put(metric.routeLabel(), PROBE_ROUTE);
        return total;
    }

    /** Returns whether the matcher accepts a total exactly if it accepts the series in it. */
    boolean appliesToTotals(Selector.Matcher matcher) {
        return matcher.isOfInstance()
                || isOfTotal(matcher.label())
                || counted.matchers().contains(matcher);
    }

    private boolean isOfTotal(String label) {
        return label.equals(metric.statusLabel()) || label.equals(OUTCOME);
    }
}

package dev.attune.signals.series;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says how the series of a request metric add up to an instance's totals. A total has the status, and sets apart what the guards leave out.
 *
 * @param counted leaves out probes and the like
 */
public record RequestShape(RequestMetric metric, Selector counted) {
    /** Spring's class of the status. */
    private static final String OUTCOME = "outcome";

    private static final String PROBE_ROUTE = "/actuator/health";

    /** Returns the labels of the total that a series belongs to. */
    SortedMap<String, String> reduce(SortedMap<String, String> labels) {
        SortedMap<String, String> total = new TreeMap<>(labels);
        total.keySet().removeIf(each -> !isOfTotal(each));
        for (Selector.Matcher each : counted.matchers()) {
            String value = labels.getOrDefault(each.label(), "");
            if (!isOfTotal(each.label()) && !each.accepts(value))
                total.put(each.label(), each.label().equals(metric.routeLabel()) ? PROBE_ROUTE : value);
        }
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

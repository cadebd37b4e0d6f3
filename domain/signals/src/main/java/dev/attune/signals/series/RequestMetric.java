package dev.attune.signals.series;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The histogram in which an application measures the duration of its requests.
 *
 * @param statusLabel the label with the HTTP status
 * @param routeLabel the label that identifies the route
 */
public record RequestMetric(String name, String statusLabel, String routeLabel) {
    private static final String LABEL = "([a-zA-Z_]\\w{0,99})";
    private static final Pattern TEXT =
            Pattern.compile("([a-zA-Z_][\\w:]{0,199}), ?" + LABEL + "(?:, ?" + LABEL + ")?");

    /** Reads {@code METRIC,STATUS_LABEL[,ROUTE_LABEL]}. */
    public static RequestMetric parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches())
            throw new IllegalArgumentException(
                    "requests: not valid (expected: a metric, its status label and optionally its route label, as in api_duration_seconds,code,path)");
        return new RequestMetric(parts.group(1), parts.group(2), parts.group(3) == null ? "route" : parts.group(3));
    }

    /** Returns the series of the histogram, with or without buckets. */
    public List<Selector> selectors() {
        return List.of(Selector.of(name), Selector.of(name + "_count"), Selector.of(name + "_sum"));
    }
}

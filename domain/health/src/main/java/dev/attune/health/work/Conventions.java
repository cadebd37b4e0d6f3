package dev.attune.health.work;

import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.RequestShape;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics that Attune reads as work, in the order of its preference. Support for another library is one more row. */
public final class Conventions {
    /** The gauge that is 1 while an instance is ready, and 0 if it was and is not stopping. */
    public static final String READY = "attune_instance_ready";

    /** The gauges of the requests in progress, in the order of preference. */
    public static final List<String> IN_PROGRESS =
            List.of("attune_requests_in_progress", "http_server_active_requests");

    private static final double SECONDS = 1;
    private static final double MILLISECONDS = 0.001;
    private static final List<String> MICROMETER_ABANDONED = List.of("UNKNOWN", "0");
    private static final List<String> OPEN_TELEMETRY_ABANDONED = List.of("", "0");

    public static final List<Convention> ALL = List.of(
            // Spring, and Micrometer's exporter for OTLP
            row("http_server_requests_seconds", "status", "uri"),
            row("http_server_requests_milliseconds", "status", "uri"),
            // OpenTelemetry, and its older names
            row("http_server_request_duration_seconds", "http_response_status_code", "http_route"),
            row("http_server_duration_milliseconds", "http_status_code", "http_route"),
            row("http_server_duration_milliseconds", "http_status_code", "http_target"),
            // The Prometheus clients
            row("http_request_duration_seconds", "status_code", "route"),
            row("http_request_duration_seconds", "status", "path"),
            row("http_request_duration_seconds", "code", "handler"),
            // Spring Cloud Gateway, which leaves out the requests that match no route or are abandoned
            breakdown("spring_cloud_gateway_requests_seconds", "httpStatusCode", "routeId"),
            breakdown("spring_cloud_gateway_requests_milliseconds", "httpStatusCode", "routeId"));

    private static final List<RequestShape> SHAPES =
            ALL.stream().map(Convention::toShape).toList();

    private Conventions() {}

    private static Convention row(String name, String statusLabel, String operationLabel) {
        return describe(new RequestMetric(name, statusLabel, operationLabel));
    }

    private static Convention breakdown(String name, String statusLabel, String operationLabel) {
        Convention row = row(name, statusLabel, operationLabel);
        return new Convention(row.metric(), row.unitSeconds(), row.abandonedStatuses(), true);
    }

    /** Returns the convention of a metric, such as one that an application has named. Its name says the unit. */
    public static Convention describe(RequestMetric metric) {
        boolean isOpenTelemetry =
                List.of("http_response_status_code", "http_status_code").contains(metric.statusLabel());
        return new Convention(
                metric,
                metric.name().endsWith("_milliseconds") || metric.name().endsWith("_ms") ? MILLISECONDS : SECONDS,
                isOpenTelemetry ? OPEN_TELEMETRY_ABANDONED : MICROMETER_ABANDONED,
                false);
    }

    /**
     * Returns the metrics that get totals.
     *
     * @param own the application's own request metric; null if it has named none
     */
    public static List<RequestShape> listShapes(@Nullable RequestMetric own) {
        return own == null
                ? SHAPES
                : Stream.concat(Stream.of(describe(own).toShape()), SHAPES.stream())
                        .toList();
    }
}

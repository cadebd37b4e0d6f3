package dev.attune.tuning.policy;

import dev.attune.tuning.signal.RequestMetric;
import dev.attune.tuning.signal.Selector;
import dev.attune.tuning.signal.SentMetrics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The HTTP server metrics of an application, in the convention of Spring, OpenTelemetry or the Prometheus clients.
 * Requests to the Actuator are left out, because health checks succeed while the application's own requests hang.
 *
 * @param accepted all but 4xx responses, which are what a wrong path or credential produces
 * @param succeeded neither 4xx nor 5xx responses, which are often much faster than real work
 * @param seconds the sum of the durations of {@code succeeded}; the same selector if that is a histogram
 * @param routeLabel the label that identifies the route
 * @param byRoute whether a {@link StageReviewer} compares the routes, so that the totals need not stand in for them
 */
record HttpMetrics(
        Selector all,
        Selector accepted,
        Selector failed,
        Selector succeeded,
        Selector seconds,
        String routeLabel,
        String statusLabel,
        boolean byRoute) {
    private static final String SPRING = "http_server_requests_seconds";
    private static final String OPEN_TELEMETRY = "http_server_request_duration_seconds";

    private static final String PROMETHEUS = "http_request_duration_seconds";
    private static final String ABSENT = "no instance has sent " + SPRING + ", " + OPEN_TELEMETRY + " or " + PROMETHEUS
            + "; they need Spring Boot Actuator, OpenTelemetry or a Prometheus client, and a first request; name another metric with attune metrics settings --requests";

    private static final List<HttpMetrics> CONVENTIONS = Stream.of(
                    new RequestMetric(SPRING, "status", "uri"),
                    new RequestMetric(OPEN_TELEMETRY, "http_response_status_code", "http_route"),
                    new RequestMetric(PROMETHEUS, "status_code", "route"),
                    new RequestMetric(PROMETHEUS, "status", "path"),
                    new RequestMetric(PROMETHEUS, "code", "handler"))
            .flatMap(each -> listForms(each).stream())
            .toList();

    /** Returns the metrics of a histogram with buckets, and of one without. */
    private static List<HttpMetrics> listForms(RequestMetric metric) {
        String name = metric.name();
        return List.of(
                of(name, name, metric.routeLabel(), metric.statusLabel()),
                of(name + "_count", name + "_sum", metric.routeLabel(), metric.statusLabel()));
    }

    private static HttpMetrics of(String count, String sum, String route, String status) {
        String own = openSelector(route);
        String succeeded = own + "," + status + "!~\"[45]..\"}";
        return new HttpMetrics(
                Selector.parse(count + own + "}"),
                Selector.parse(count + own + "," + status + "!~\"4..\"}"),
                Selector.parse(count + own + "," + status + "=~\"5..\"}"),
                Selector.parse(count + succeeded),
                Selector.parse(sum + succeeded),
                route,
                status,
                false);
    }

    HttpMetrics comparedByRoute() {
        return new HttpMetrics(all, accepted, failed, succeeded, seconds, routeLabel, statusLabel, true);
    }

    /** Returns the labels of the route, the status, and the method in both conventions. */
    List<String> responseLabels() {
        return List.of(routeLabel, statusLabel, "method", "http_request_method");
    }

    /** Returns the labels that separate requests of different usual durations. */
    List<String> durationLabels() {
        return byRoute ? responseLabels() : List.of(routeLabel);
    }

    /** Returns the responses that show that an instance works. */
    Selector working() {
        return byRoute
                ? Selector.parse(all.metric() + openSelector(routeLabel) + "," + statusLabel + "!~\"[45]..|30[^4]\"}")
                : succeeded;
    }

    private static String openSelector(String route) {
        return "{" + route + "!~\".*/actuator.*\"";
    }

    /** Returns the application's own request metric, or else the first convention that it uses. */
    static Optional<HttpMetrics> find(SentMetrics sent) {
        return sent.requests().map(HttpMetrics::listForms).orElse(CONVENTIONS).stream()
                .filter(each -> sent.findProblem(each.failed).isEmpty())
                .findFirst();
    }

    /** Returns why {@link #find} finds nothing. */
    static String describeAbsence(SentMetrics sent) {
        return sent.requests()
                .flatMap(own -> sent.findProblem(listForms(own).get(0).failed))
                .orElse(ABSENT);
    }

    /** Returns the series that the guards may read, in any convention. */
    static List<Selector> selectors() {
        return CONVENTIONS.stream()
                .flatMap(each -> Stream.of(each.all, each.seconds))
                .distinct()
                .toList();
    }

    /** Returns the counting guard that a check of HTTP errors stands for. Returns any other guard as it is. */
    static GuardSpec resolve(GuardSpec guard, SentMetrics sent) {
        if (!(guard instanceof GuardSpec.Http http) || http.aspect() != GuardSpec.Http.Aspect.ERRORS) return guard;
        return find(sent)
                .<GuardSpec>map(metrics -> new GuardSpec.Events(guard.guard(), metrics.failed, metrics.all, false))
                .orElse(guard);
    }
}

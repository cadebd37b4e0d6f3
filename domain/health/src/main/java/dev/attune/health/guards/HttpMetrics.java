package dev.attune.health.guards;

import dev.attune.model.signal.RouteLabels;
import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.RequestShape;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server metrics of an application, in the convention of Spring, OpenTelemetry or the Prometheus clients.
 * {@linkplain RouteLabels#PROBES Probes} are left out.
 *
 * @param answered all but the requests that their clients abandoned
 * @param accepted those of {@code answered} that are no 4xx responses, which are what a wrong path or credential produces
 * @param timed neither 4xx nor 5xx responses, which are often much faster than real work. Abandoned requests count, because they may have hung
 * @param seconds the sum of the durations of {@code timed}; the same selector if that is a histogram
 * @param routeLabel the label that identifies the route
 */
record HttpMetrics(
        Selector all,
        Selector answered,
        Selector accepted,
        Selector failed,
        Selector timed,
        Selector seconds,
        String routeLabel,
        String statusLabel,
        Review review) {
    /** What a {@link StageReviewer} compares, so that the other guards need not stand in for it. */
    enum Review {
        NOTHING,
        TOTALS,
        ROUTES
    }

    /** Spring Boot 2 reports an abandoned request with the status 200 and this exception. */
    private static final String CANCELLED = "CancelledServerWebExchangeException";

    private static final String EXCEPTION_LABEL = "exception";
    private static final String OPEN_TELEMETRY_STATUS = "http_response_status_code";
    private static final String SPRING = "http_server_requests_seconds";
    private static final String OPEN_TELEMETRY = "http_server_request_duration_seconds";

    private static final String PROMETHEUS = "http_request_duration_seconds";
    private static final String ABSENT = "no instance has sent " + SPRING + ", " + OPEN_TELEMETRY + " or " + PROMETHEUS
            + "; they need Spring Boot Actuator, OpenTelemetry or a Prometheus client, and a first request; name another metric with attune metrics settings --requests";

    private static final List<RequestMetric> USUAL = List.of(
            new RequestMetric(SPRING, "status", "uri"),
            new RequestMetric(OPEN_TELEMETRY, OPEN_TELEMETRY_STATUS, "http_route"),
            new RequestMetric(PROMETHEUS, "status_code", "route"),
            new RequestMetric(PROMETHEUS, "status", "path"),
            new RequestMetric(PROMETHEUS, "code", "handler"));

    private static final List<HttpMetrics> CONVENTIONS =
            USUAL.stream().flatMap(each -> listForms(each).stream()).toList();

    /** Returns the metrics of a histogram with buckets, and of one without. */
    static List<HttpMetrics> listForms(RequestMetric metric) {
        String name = metric.name();
        return List.of(
                of(name, name, metric.routeLabel(), metric.statusLabel()),
                of(name + "_count", name + "_sum", metric.routeLabel(), metric.statusLabel()));
    }

    private static HttpMetrics of(String count, String sum, String route, String status) {
        Selector all = Selector.of(count).without(route, RouteLabels.PROBES);
        Selector answered = all.without(status, String.join("|", listAbandonedStatuses(status)))
                .without(EXCEPTION_LABEL, CANCELLED);
        return new HttpMetrics(
                all,
                answered,
                answered.without(status, "4.."),
                Selector.parse(count + "{" + status + "=~\"5..\"}").without(route, RouteLabels.PROBES),
                all.without(status, "[45].."),
                Selector.of(sum).without(route, RouteLabels.PROBES).without(status, "[45].."),
                route,
                status,
                Review.NOTHING);
    }

    /** OpenTelemetry omits the status if no response was sent. Another metric may omit it for a success. */
    private static List<String> listAbandonedStatuses(String statusLabel) {
        return statusLabel.equals(OPEN_TELEMETRY_STATUS) ? List.of("", "0") : List.of("UNKNOWN", "0");
    }

    HttpMetrics with(Review other) {
        return new HttpMetrics(all, answered, accepted, failed, timed, seconds, routeLabel, statusLabel, other);
    }

    boolean byRoute() {
        return review == Review.ROUTES;
    }

    /** Returns the labels of the route, the status, the method in both conventions, and the exception. */
    List<String> responseLabels() {
        return List.of(routeLabel, statusLabel, "method", "http_request_method", EXCEPTION_LABEL);
    }

    /** Returns whether these values of the {@link #responseLabels} are those of requests that their clients abandoned. */
    boolean isAbandoned(List<String> values) {
        return listAbandonedStatuses(statusLabel).contains(values.get(1))
                || values.get(4).equals(CANCELLED);
    }

    /** Returns the labels that separate requests of different usual durations. */
    List<String> durationLabels() {
        return byRoute() ? responseLabels() : List.of(routeLabel);
    }

    /** Returns the responses that show that an instance works. */
    Selector working() {
        return accepted.without(statusLabel, review == Review.NOTHING ? "5.." : "5..|30[^4]");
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

    /** Returns how the application's own request metric, and then the usual ones, add up to totals. */
    static List<RequestShape> listShapes(@Nullable RequestMetric own) {
        return Stream.concat(Stream.ofNullable(own), USUAL.stream())
                .map(each -> new RequestShape(each, listForms(each).get(0).answered))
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

package dev.attune.health.work;

import static dev.attune.health.work.WorkKind.CALLS;
import static dev.attune.health.work.WorkKind.MESSAGES;
import static dev.attune.health.work.WorkKind.QUERIES;
import static dev.attune.health.work.WorkKind.RUNS;
import static dev.attune.health.work.WorkLabels.nameBroker;
import static dev.attune.health.work.WorkLabels.nameBy;
import static dev.attune.health.work.WorkOutcome.DONE;
import static dev.attune.health.work.WorkOutcome.FAILED;
import static dev.attune.health.work.WorkOutcome.UNAVAILABLE;

import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.RequestShape;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics that Attune reads as work, in the order of its preference. Support for another library is one more row. */
public final class Conventions {
    /** The gauge that is 1 while an instance is ready, and 0 if it was and is not stopping. */
    public static final String READY = "attune_instance_ready";

    /** The gauge that is 1 while an instance sends its log, which may have no lines. */
    public static final String LOG_SENT = "attune_log_reported";

    /** The gauges of the requests in progress, in the order of preference. */
    public static final List<String> IN_PROGRESS =
            List.of("attune_requests_in_progress", "http_server_active_requests");

    private static final double SECONDS = 1;
    private static final double MILLISECONDS = 0.001;
    private static final List<String> MICROMETER_ABANDONED = List.of("UNKNOWN", "0");
    private static final List<String> OPEN_TELEMETRY_ABANDONED = List.of("", "0");

    public static final List<Convention> ALL = Stream.of(
                    // Spring, and Micrometer's exporter for OTLP
                    rows("http_server_requests_seconds", "status", "uri"),
                    rows("http_server_requests_milliseconds", "status", "uri"),
                    // OpenTelemetry, and its older names
                    rows("http_server_request_duration_seconds", "http_response_status_code", "http_route"),
                    rows("http_server_duration_milliseconds", "http_status_code", "http_route http_target"),
                    // The Prometheus clients, and the middleware for Flask and Echo
                    rows("http_request_duration_seconds", "status_code status code", "route path handler"),
                    rows("flask_http_request_duration_seconds", "status", "path url_rule"),
                    rows("echo_request_duration_seconds", "code", "url"),
                    // Spring Cloud Gateway, which leaves out the requests that match no route or are abandoned
                    breakdown("spring_cloud_gateway_requests_seconds", "httpStatusCode", "routeId"),
                    breakdown("spring_cloud_gateway_requests_milliseconds", "httpStatusCode", "routeId"))
            .flatMap(each -> each)
            .toList();

    /** The timers of the application's other work. */
    public static final List<WorkTimer> OTHER_WORK = List.of(
            // Spring's listeners, plain and observed
            timer(MESSAGES, "spring_kafka_listener", WorkLabels::nameKafkaListener, WorkLabels::readSpringResult),
            timer(MESSAGES, "spring_rabbitmq_listener", nameBy("queue", "queue"), WorkLabels::readSpringResult),
            timer(
                    MESSAGES,
                    "spring_rabbit_listener",
                    nameBy("listener", "spring_rabbit_listener_id"),
                    WorkLabels::readSpringResult),
            // The starter's timer for JMS, because that of Spring hides failures
            timer(MESSAGES, "attune_jms_listener", nameBy("destination", "destination"), WorkLabels::readSpringResult),
            // Micrometer's two interceptors for gRPC
            timer(CALLS, "grpc_server", WorkLabels::nameMethod, WorkLabels::readRpcStatus),
            timer(CALLS, "grpc_server_processing_duration", WorkLabels::nameMethod, WorkLabels::readRpcStatus),
            // gRPC's own plugin for OpenTelemetry
            timer(CALLS, "grpc_server_call_duration", WorkLabels::nameMethod, WorkLabels::readRpcStatus),
            // Spring's @Scheduled and GraphQL
            timer(RUNS, "tasks_scheduled_execution", WorkLabels::nameJob, WorkLabels::readSpringOutcome),
            timer(QUERIES, "graphql_request", WorkLabels::nameGraphQlType, WorkLabels::readSpringOutcome),
            // OpenTelemetry, and its older name for RPC
            timer(
                    MESSAGES,
                    "messaging_process_duration",
                    nameBy("destination", "messaging_destination_template", "messaging_destination_name"),
                    WorkLabels::readErrorType),
            timer(CALLS, "rpc_server_call_duration", WorkLabels::nameMethod, WorkLabels::readRpcCall),
            timer(CALLS, "rpc_server_duration", WorkLabels::nameMethod, WorkLabels::readRpcStatus));

    /** The timers and counters of the calls to other services. An operation is one callee, which limits their number. */
    public static final List<WorkTimer> OUTGOING_CALLS = List.of(
            // RestTemplate, RestClient, WebClient and Feign's observations
            outgoing("http_client_requests", WorkLabels::nameHost, WorkLabels::readHttpCall),
            // The starter's timer for Feign, which has none of its own by default, and whose observations can miss
            // timeouts
            outgoing("attune_feign_client", WorkLabels::nameHost, WorkLabels::readHttpCall),
            // Feign's meters without observations
            counter("feign_Client_http_response_code", WorkLabels::nameHost, WorkLabels::readHttpCall),
            outgoing("feign_Client_exception", WorkLabels::nameHost, _ -> FAILED),
            // Micrometer's two interceptors for gRPC
            outgoing("grpc_client", WorkLabels::nameMethod, WorkLabels::readRpcStatus),
            outgoing("grpc_client_processing_duration", WorkLabels::nameMethod, WorkLabels::readRpcStatus),
            // Spring's templates
            outgoing("spring_kafka_template", nameBroker("Kafka"), WorkLabels::readSpringResult),
            outgoing("spring_rabbit_template", nameBroker("RabbitMQ"), WorkLabels::readSpringResult),
            outgoing("jms_message_publish", nameBroker("JMS"), WorkLabels::readSpringResult),
            // RabbitMQ's client, because its template is not observed by default
            counter("rabbitmq_published", _ -> "RabbitMQ", _ -> DONE),
            counter("rabbitmq_failed_to_publish", _ -> "RabbitMQ", _ -> FAILED),
            counter("rabbitmq_not_acknowledged_published", _ -> "RabbitMQ", _ -> FAILED),
            counter("rabbitmq_unrouted_published", _ -> "RabbitMQ", _ -> FAILED),
            // Resilience4j, whose timer leaves out the calls that an open breaker refuses
            outgoing("resilience4j_circuitbreaker_calls", WorkLabels::nameBreaker, WorkLabels::readBreakerKind),
            counter("resilience4j_circuitbreaker_not_permitted_calls", WorkLabels::nameBreaker, _ -> UNAVAILABLE),
            // OpenTelemetry, each with its older name
            outgoing("http_client_request_duration", WorkLabels::nameHost, WorkLabels::readHttpCall),
            outgoing("http_client_duration", WorkLabels::nameHost, WorkLabels::readHttpCall),
            outgoing("rpc_client_call_duration", WorkLabels::nameMethod, WorkLabels::readRpcCall),
            outgoing("rpc_client_duration", WorkLabels::nameMethod, WorkLabels::readRpcStatus),
            outgoing("messaging_client_operation_duration", WorkLabels::nameSending, WorkLabels::readErrorType),
            outgoing("messaging_publish_duration", nameBroker("the broker"), WorkLabels::readErrorType));

    private static final List<RequestShape> SHAPES =
            ALL.stream().map(Convention::toShape).toList();

    private Conventions() {}

    /** Pairs each label of the status with each label of the operation. Spaces separate them. */
    private static Stream<Convention> rows(String name, String statusLabels, String operationLabels) {
        return Stream.of(statusLabels.split(" ", -1))
                .flatMap(status -> Stream.of(operationLabels.split(" ", -1))
                        .map(operation -> describe(new RequestMetric(name, status, operation))));
    }

    private static Stream<Convention> breakdown(String name, String statusLabel, String operationLabel) {
        return rows(name, statusLabel, operationLabel)
                .map(row -> new Convention(row.metric(), row.unitSeconds(), row.abandonedStatuses(), true));
    }

    private static WorkTimer timer(
            WorkKind kind,
            String name,
            Function<Map<String, String>, String> operation,
            Function<Map<String, String>, WorkOutcome> outcome) {
        return new WorkTimer(kind, List.of(name + "_seconds", name + "_milliseconds"), operation, outcome);
    }

    private static WorkTimer outgoing(
            String name,
            Function<Map<String, String>, String> callee,
            Function<Map<String, String>, WorkOutcome> outcome) {
        return timer(WorkKind.OUTGOING, name, callee, outcome);
    }

    private static WorkTimer counter(
            String name,
            Function<Map<String, String>, String> callee,
            Function<Map<String, String>, WorkOutcome> outcome) {
        return new WorkTimer(WorkKind.OUTGOING, List.of(name + WorkTimer.TOTAL), callee, outcome);
    }

    /** Returns the unit that the name of a timer says. */
    static double readUnitSeconds(String name) {
        return name.endsWith("_milliseconds") || name.endsWith("_ms") ? MILLISECONDS : SECONDS;
    }

    /** Returns the convention of a metric, such as one that an application has named. Its name says the unit. */
    public static Convention describe(RequestMetric metric) {
        boolean isOpenTelemetry =
                List.of("http_response_status_code", "http_status_code").contains(metric.statusLabel());
        return new Convention(
                metric,
                readUnitSeconds(metric.name()),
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

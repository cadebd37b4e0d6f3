package dev.attune.health.work;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads operations and outcomes from the labels that libraries give their timers. */
final class WorkLabels {
    static final String BREAKER = "the circuit breaker ";

    /** Spring Kafka appends the number of the consumer thread, and begins a generated id with a package. */
    private static final Pattern KAFKA_AFFIXES = Pattern.compile("^org\\.springframework\\.kafka\\.|-\\d+$");

    private static final List<String> GRPC_PROBES = List.of("grpc.health.", "grpc.reflection.");

    private WorkLabels() {}

    /** Returns the value of the first of these labels that a series has; empty for none. */
    private static String find(Map<String, String> labels, String... names) {
        for (String each : names) {
            String value = labels.getOrDefault(each, "");
            if (!value.isEmpty()) return value;
        }
        return "";
    }

    /** Names an operation by a noun and the first of some labels. */
    static Function<Map<String, String>, String> nameBy(String noun, String... names) {
        return labels -> ("the " + noun + " " + find(labels, names)).strip();
    }

    static String nameKafkaListener(Map<String, String> labels) {
        return "the listener "
                + KAFKA_AFFIXES
                        .matcher(find(labels, "spring_kafka_listener_id", "name"))
                        .replaceAll("");
    }

    static String nameMethod(Map<String, String> labels) {
        // Beside other labels than method, service is that of Kubernetes.
        String service = find(labels, "rpc_service", labels.containsKey("method") ? "service" : "");
        String method = (service.isEmpty() ? "" : service + "/") + find(labels, "rpc_method", "grpc_method", "method");
        return GRPC_PROBES.stream().anyMatch(method::startsWith) ? "" : "the method " + method;
    }

    static String nameJob(Map<String, String> labels) {
        String type = find(labels, "code_namespace");
        return "the job " + type.substring(type.lastIndexOf('.') + 1) + "." + find(labels, "code_function");
    }

    /** Spring Boot 2.7 has no label for the type. */
    static String nameGraphQlType(Map<String, String> labels) {
        String type = find(labels, "graphql_operation_type", "graphql_operation");
        return type.isEmpty() ? "the schema" : "the type " + type;
    }

    /** Names the other side of an HTTP call. Feign has the name of its client instead. */
    static String nameHost(Map<String, String> labels) {
        String host = find(labels, "client_name", "clientName", "client", "server_address", "net_peer_name");
        return host.isEmpty() || host.equals("none") ? "unnamed hosts" : host;
    }

    /** Names where a message was sent: its destination if the series has that, or else the broker. */
    static Function<Map<String, String>, String> nameBroker(String broker) {
        return labels -> {
            String destination = find(labels, "messaging_destination_template", "messaging_destination_name");
            return destination.isEmpty() ? broker : "the destination " + destination;
        };
    }

    /** OpenTelemetry has one timer for sending, receiving and acknowledging. */
    static String nameSending(Map<String, String> labels) {
        return switch (find(labels, "messaging_operation_type", "messaging_operation_name")) {
            case "send", "publish" -> nameBroker("the broker").apply(labels);
            default -> "";
        };
    }

    static String nameBreaker(Map<String, String> labels) {
        return BREAKER + find(labels, "name");
    }

    /** The exceptions that a breaker ignores are the caller's fault, like 4xx. */
    static WorkOutcome readBreakerKind(Map<String, String> labels) {
        return switch (find(labels, "kind")) {
            case "successful" -> WorkOutcome.DONE;
            case "failed" -> WorkOutcome.FAILED;
            case "ignored" -> WorkOutcome.REFUSED;
            default -> WorkOutcome.UNKNOWN;
        };
    }

    /** A call has failed if it has no status, as after a timeout, or if its response could not be read. */
    static WorkOutcome readHttpCall(Map<String, String> labels) {
        WorkOutcome outcome = WorkOutcome.ofHttpStatus(
                find(labels, "status", "http_response_status_code", "http_status_code", "http_status"));
        String error = find(labels, "error", "error_type");
        boolean isUnread = outcome == WorkOutcome.DONE && !error.isEmpty() && !error.equals("none");
        return outcome == WorkOutcome.UNKNOWN || isUnread ? WorkOutcome.FAILED : outcome;
    }

    /** Reads the {@code result} of Spring's plain timers, or else the {@code error} that every observation has. */
    static WorkOutcome readSpringResult(Map<String, String> labels) {
        String result = find(labels, "result", "error");
        if (result.isEmpty()) return WorkOutcome.UNKNOWN;
        return result.equals("success") || result.equals("none") ? WorkOutcome.DONE : WorkOutcome.FAILED;
    }

    /** Reads the outcome of a scheduled task or a GraphQL request. */
    static WorkOutcome readSpringOutcome(Map<String, String> labels) {
        return switch (find(labels, "graphql_outcome", "outcome")) {
            case "SUCCESS" -> WorkOutcome.DONE;
            case "REQUEST_ERROR" -> WorkOutcome.REFUSED;
            case "ERROR", "INTERNAL_ERROR" -> WorkOutcome.FAILED;
            default -> WorkOutcome.UNKNOWN;
        };
    }

    /** Reads OpenTelemetry's label, which only failures have. */
    static WorkOutcome readErrorType(Map<String, String> labels) {
        return find(labels, "error_type").isEmpty() ? WorkOutcome.DONE : WorkOutcome.FAILED;
    }

    /** Reads a gRPC status by its name or number. Other protocols may have no label for their failures. */
    static WorkOutcome readRpcStatus(Map<String, String> labels) {
        String status = find(labels, "grpc_status_code", "grpc_status", "statusCode", "rpc_grpc_status_code");
        if (!status.isEmpty()) return readGrpcStatus(status);
        return labels.containsKey("error_type") ? WorkOutcome.FAILED : readSpringResult(labels);
    }

    /** Reads OpenTelemetry's newer labels, in which every protocol marks its failures. Those of gRPC's clients have only a status. */
    static WorkOutcome readRpcCall(Map<String, String> labels) {
        if (!find(labels, "rpc_system_name").equals("grpc")) return readErrorType(labels);
        String status = find(labels, "rpc_status_code", "rpc_response_status_code");
        return status.isEmpty() ? readRpcStatus(labels) : readGrpcStatus(status);
    }

    private static WorkOutcome readGrpcStatus(String status) {
        return switch (status) {
            case "OK", "0" -> WorkOutcome.DONE;
            case "CANCELLED", "1" -> WorkOutcome.ABANDONED;
            case "UNAVAILABLE", "14" -> WorkOutcome.UNAVAILABLE;
            case "UNKNOWN", "2", "DEADLINE_EXCEEDED", "4", "UNIMPLEMENTED", "12", "INTERNAL", "13", "DATA_LOSS", "15" ->
                WorkOutcome.FAILED;
            default -> WorkOutcome.REFUSED;
        };
    }
}

package dev.attune.facades.etcd;

import dev.attune.facades.unserved.NotServed;
import dev.attune.http.Json;
import dev.attune.http.Problems;
import dev.attune.http.Reply;
import dev.attune.http.grpc.GrpcStatus;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.CommandCheck;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts failures to etcd's errors. Its clients match both the status code and the message. */
final class EtcdFailures {
    static final String TTL = "too large lease TTL";

    /** Clients log in again for this text, and for no other. */
    static final String TOKEN = "invalid auth token";

    private static final int UNKNOWN = 2;
    private static final int INVALID_ARGUMENT = 3;
    private static final int NOT_FOUND = 5;
    private static final int PERMISSION_DENIED = 7;
    private static final int RESOURCE_EXHAUSTED = 8;
    private static final int FAILED_PRECONDITION = 9;
    private static final int OUT_OF_RANGE = 11;
    private static final int UNIMPLEMENTED = 12;
    private static final int UNAVAILABLE = 14;
    private static final int UNAUTHENTICATED = 16;

    private EtcdFailures() {}

    /** A gRPC status code, the exact text that clients look for, and a detail that names the exceeded limit or is empty. */
    private record Failure(int number, String message, String detail) {
        Failure(int number, String message) {
            this(number, message, "");
        }

        Failure withDetail(String text) {
            return new Failure(number, message, text);
        }

        ObjectNode addTo(ObjectNode json) {
            json.put("message", message);
            return detail.isEmpty() ? json : json.put("detail", detail);
        }
    }

    /** Returns the gRPC trailers for a failure. */
    static Map<String, String> trailers(Throwable failure) {
        Failure details = of(failure);
        return GrpcStatus.of(details.number, details.message, details.detail);
    }

    /** Returns the last line of a JSON stream that failed. */
    static Bytes toStreamError(Throwable failure) {
        Failure details = of(failure);
        int status = Problems.unwrap(failure) instanceof AttuneException known ? Problems.status(known.code()) : 500;
        return Json.write(Map.of(
                "error",
                details.addTo(Json.object().put("grpc_code", details.number).put("http_code", status))));
    }

    /** Converts a problem document to an error of the JSON gateway. */
    static Reply translateProblem(Reply problem, @Nullable String contentType) {
        JsonNode document = Json.tree(problem.body());
        ErrorCode code = ErrorCode.valueOf(document.path("code").asString(ErrorCode.INTERNAL.name()));
        Failure details = of(code, document.path("detail").asString(""));
        Bytes body = Json.write(
                details.addTo(Json.object().put("error", details.message).put("code", details.number)));
        int status = switch (details.number) {
            case OUT_OF_RANGE -> 400;
            case INVALID_ARGUMENT -> code == ErrorCode.NOT_FOUND ? 400 : 0;
            case FAILED_PRECONDITION -> 412;
            case UNKNOWN -> 500;
            case UNAVAILABLE -> 503;
            default -> 0;
        };
        // The other failures keep their status and headers.
        boolean keeps = status == 0 || status == document.path("status").asInt(0);
        return keeps ? problem.body("application/json", body) : Reply.bytes(status, "application/json", body);
    }

    private static Failure of(Throwable failure) {
        return Problems.unwrap(failure) instanceof AttuneException known
                ? of(known.code(), String.valueOf(known.getMessage()))
                : status(UNKNOWN, "the server failed; its log has the cause");
    }

    private static Failure of(ErrorCode code, String message) {
        return switch (code) {
            case COMPACTED -> status(OUT_OF_RANGE, "mvcc: required revision has been compacted");
            case FUTURE_REVISION -> status(OUT_OF_RANGE, "mvcc: required revision is a future revision");
            case LEASE_NOT_FOUND -> status(NOT_FOUND, "requested lease not found");
            case ALREADY_EXISTS -> status(FAILED_PRECONDITION, "lease already exists");
            case UNAUTHENTICATED ->
                message.equals(TOKEN) ? status(UNAUTHENTICATED, TOKEN) : status(INVALID_ARGUMENT, "user name is empty");
            case PERMISSION_DENIED -> status(PERMISSION_DENIED, "permission denied");
            case NO_SPACE ->
                status(RESOURCE_EXHAUSTED, "mvcc: database space exceeded").withDetail(message);
            case OVERLOADED -> status(RESOURCE_EXHAUSTED, "too many requests").withDetail(message);
            case TOO_LARGE -> tooLarge(message);
            case NOT_LEADER, UNAVAILABLE -> status(UNAVAILABLE, "no leader");
            case OUTCOME_UNKNOWN, DEADLINE_EXCEEDED -> status(UNAVAILABLE, "request timed out");
            // Apart from an unknown path, only a put with ignore_value can fail with NOT_FOUND.
            case NOT_FOUND ->
                message.startsWith(NotServed.MESSAGE)
                        ? new Failure(UNIMPLEMENTED, message)
                        : status(INVALID_ARGUMENT, "key not found");
            case INVALID_ARGUMENT -> invalid(message);
            // The messages of locks and elections have no prefix.
            case FAILED_PRECONDITION -> new Failure(UNKNOWN, message);
            default -> status(UNKNOWN, message);
        };
    }

    /** etcd has no text for a response that is too large, so that message is passed on with the limit that it names. */
    private static Failure tooLarge(String message) {
        if (message.startsWith(TTL)) return status(OUT_OF_RANGE, TTL).withDetail(message);
        return status(
                        INVALID_ARGUMENT,
                        message.startsWith(Keyspace.RESPONSE_TOO_LARGE) ? message : "request is too large")
                .withDetail(message);
    }

    private static Failure invalid(String message) {
        if (message.endsWith(CommandCheck.WRITTEN_TWICE))
            return status(INVALID_ARGUMENT, "duplicate key given in txn request");
        if (message.startsWith(CommandCheck.TOO_MANY_OPERATIONS))
            return status(INVALID_ARGUMENT, "too many operations in txn request")
                    .withDetail(message);
        return status(INVALID_ARGUMENT, message);
    }

    private static Failure status(int number, String message) {
        return new Failure(number, "etcdserver: " + message);
    }
}

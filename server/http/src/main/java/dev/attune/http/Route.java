package dev.attune.http;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.http.RouteContract.Content;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One operation of the API. Every route must declare a permission.
 *
 * @param method in upper case, such as {@code GET}
 * @param path a template such as {@code /api/v1/leases/{id}}; a final {@code {key*}} matches the rest of the path
 * @param operationId the unique name in the OpenAPI document
 * @param summary one line for the OpenAPI document
 * @param query the allowed query parameters with their descriptions; others are refused
 * @param verbs the verbs that the caller needs on the file in the path; if empty, the permission decides
 * @param bodyBytesMax the size limit of the body; 0 if the route takes none
 */
public record Route(
        String method,
        String path,
        Permission permission,
        String operationId,
        String summary,
        Map<String, String> query,
        List<Verb> verbs,
        int bodyBytesMax,
        RouteHandler handler,
        RouteContract contract) {
    /** The default body limit of a route that takes a body. */
    public static final int BODY_BYTES_MAX = 1 << 20;

    /** The highest body limit that a route may set. */
    public static final int BODY_BYTES_CAP = 8 << 20;

    public Route {
        if (!path.startsWith("/")) throw new IllegalArgumentException("path: " + path + " (expected: starts with /)");
        if (bodyBytesMax < 0 || bodyBytesMax > BODY_BYTES_CAP)
            throw new IllegalArgumentException(
                    "bodyBytesMax: " + bodyBytesMax + " (expected: 0.." + BODY_BYTES_CAP + ")");
        verbs = List.copyOf(verbs);
        query = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(query));
    }

    /** Returns a route that reads no body. */
    public static Route of(
            String method, String path, Permission permission, String operationId, BlockingHandler handler) {
        return ofAsync(method, path, permission, operationId, request -> request.serve(handler));
    }

    public static Route get(String path, Permission permission, String operationId, BlockingHandler handler) {
        return of("GET", path, permission, operationId, handler);
    }

    public static Route put(String path, Permission permission, String operationId, BlockingHandler handler) {
        return of("PUT", path, permission, operationId, handler).body(BODY_BYTES_MAX);
    }

    public static Route post(String path, Permission permission, String operationId, BlockingHandler handler) {
        return of("POST", path, permission, operationId, handler).body(BODY_BYTES_MAX);
    }

    public static Route delete(String path, Permission permission, String operationId, BlockingHandler handler) {
        return of("DELETE", path, permission, operationId, handler);
    }

    /** Returns a route that reads no body, and whose handler runs on an event loop. */
    public static Route ofAsync(
            String method, String path, Permission permission, String operationId, RouteHandler handler) {
        return new Route(
                method, path, permission, operationId, "", Map.of(), List.of(), 0, handler, RouteContract.NONE);
    }

    public static Route getAsync(String path, Permission permission, String operationId, RouteHandler handler) {
        return ofAsync("GET", path, permission, operationId, handler);
    }

    public static Route putAsync(String path, Permission permission, String operationId, RouteHandler handler) {
        return ofAsync("PUT", path, permission, operationId, handler).body(BODY_BYTES_MAX);
    }

    public static Route postAsync(String path, Permission permission, String operationId, RouteHandler handler) {
        return ofAsync("POST", path, permission, operationId, handler).body(BODY_BYTES_MAX);
    }

    public static Route deleteAsync(String path, Permission permission, String operationId, RouteHandler handler) {
        return ofAsync("DELETE", path, permission, operationId, handler);
    }

    /** Sets the summary in the OpenAPI document. */
    public Route summary(String line) {
        return new Route(method, path, permission, operationId, line, query, verbs, bodyBytesMax, handler, contract);
    }

    /** Declares a query parameter. */
    public Route query(String name, String about) {
        Map<String, String> more = new LinkedHashMap<>(query);
        more.put(name, about);
        return new Route(method, path, permission, operationId, summary, more, verbs, bodyBytesMax, handler, contract);
    }

    /** Requires these verbs on the file that {@code {env}}, {@code {app}} and {@code {file}} in the path identify. */
    public Route needs(Verb... all) {
        return new Route(
                method, path, permission, operationId, summary, query, List.of(all), bodyBytesMax, handler, contract);
    }

    /** Reads bodies up to {@code bytesMax}. */
    public Route body(int bytesMax) {
        return new Route(method, path, permission, operationId, summary, query, verbs, bytesMax, handler, contract);
    }

    /** Returns a copy with another handler. */
    public Route handledBy(RouteHandler other) {
        return new Route(method, path, permission, operationId, summary, query, verbs, bodyBytesMax, other, contract);
    }

    /** Returns a copy whose handler runs only after a blocking check, which throws to refuse the request. */
    public Route precededBy(Consumer<Request> check) {
        return wrappedIn(request -> request.onWorker(() -> {
                    check.accept(request);
                    return request;
                })
                .thenCompose(handler::handle));
    }

    /** Returns a copy with a handler that calls the present one. A heavy route stays heavy. */
    public Route wrappedIn(RouteHandler wrapper) {
        return handler instanceof HeavyHandler ? handledBy(wrapper).heavy() : handledBy(wrapper);
    }

    /** Makes every request wait for a permit, as a heavy one. This is for a handler whose result can be much larger than the stored data that it reads. */
    public Route heavy() {
        return handledBy(new HeavyHandler(handler));
    }

    /** Marks the handler of a {@linkplain #heavy heavy} route. */
    record HeavyHandler(RouteHandler target) implements RouteHandler {
        @Override
        public CompletableFuture<Reply> handle(Request request) {
            return target.handle(request);
        }
    }

    /** Declares a JSON request body. */
    public Route accepts(Class<? extends Record> type) {
        return with(contract.withRequest(new Content("application/json", type)));
    }

    /** Declares a request body of text or bytes. */
    public Route accepts(String mediaType) {
        return with(contract.withRequest(new Content(mediaType, null)));
    }

    /** Declares a response without a body. */
    public Route returns(int status) {
        return with(contract.withResponse(status, null));
    }

    /** Declares a JSON response. */
    public Route returns(int status, Class<? extends Record> type) {
        return with(contract.withResponse(status, new Content("application/json", type)));
    }

    /** Declares a response of text or bytes. */
    public Route returns(int status, String mediaType) {
        return with(contract.withResponse(status, new Content(mediaType, null)));
    }

    /** Declares a stream of server-sent events, and one type of their data. */
    public Route streams(Class<? extends Record> type) {
        return with(contract.withResponse(200, new Content("text/event-stream", type)));
    }

    /** Declares request and response headers. */
    public Route headers(ApiHeader... all) {
        return with(contract.withHeaders(List.of(all)));
    }

    private Route with(RouteContract other) {
        return new Route(method, path, permission, operationId, summary, query, verbs, bodyBytesMax, handler, other);
    }

    /** The names between braces in the path. */
    public List<String> pathParameterNames() {
        return new PathTemplate(path).parameterNames();
    }
}

package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Calls the handlers of routes without a listener, for tests that send millions of requests. */
public final class DirectCaller implements AutoCloseable {
    private final MemoryBudget memory = MemoryBudget.ofHeap();
    private final WorkerPool workers = new WorkerPool("direct", 1);

    /** A response. */
    public record Result(int status, Map<String, List<String>> headers, Bytes body) {}

    /** Returns the id of the operation that would serve a request; empty for none. */
    public static String findOperation(RouteTable routes, String method, URI uri) {
        Route route = routes.resolve(method, Percent.segments(uri.getRawPath())).route();
        return route == null ? "" : route.operationId();
    }

    /**
     * Serves a request. Throws what a listener would report as an internal error.
     *
     * @param accepted the codes of the accidents that it accepts, separated by commas. It has no other header
     */
    public Result call(RouteTable routes, Principal caller, String method, URI uri, String accepted, byte[] body) {
        RouteTable.Resolution target = routes.resolve(method, Percent.segments(uri.getRawPath()));
        Route route = target.route();
        if (route == null) return toResult(Problems.reply(ErrorCode.NOT_FOUND, "no route: " + uri));
        Map<String, String> query = Percent.query(Objects.requireNonNullElse(uri.getRawQuery(), ""));
        if (!route.query().keySet().containsAll(query.keySet()))
            throw new IllegalStateException("unknown parameter: " + uri);
        Request request = new Request(
                caller,
                target,
                query,
                name -> Optional.of(accepted).filter(any -> name.equals(CodedWarning.ACCEPT_HEADER)),
                Bytes.wrap(body),
                "127.0.0.1",
                memory,
                workers);
        try {
            return toResult(request.addWarnings(route.handler().handle(request).join()));
        } catch (CompletionException e) {
            if (e.getCause() instanceof AttuneException refusal && refusal.code() != ErrorCode.INTERNAL)
                return toResult(Problems.reply(refusal));
            throw e;
        } finally {
            request.memory().release();
            request.responseMemory().close();
        }
    }

    private static Result toResult(Reply reply) {
        return new Result(
                reply.status(),
                reply.headers().stream()
                        .collect(Collectors.groupingBy(
                                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList()))),
                reply.body());
    }

    @Override
    public void close() {
        workers.close();
    }
}

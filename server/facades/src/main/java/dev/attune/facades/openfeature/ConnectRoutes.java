package dev.attune.facades.openfeature;

import dev.attune.access.Permission;
import dev.attune.http.Problems;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The unary methods of flagd's evaluation service over the Connect protocol, which its Go and web providers use. */
final class ConnectRoutes implements Routes {
    private final EvaluationCalls calls;
    private final ContextMemory contexts;

    ConnectRoutes(EvaluationCalls calls, ContextMemory contexts) {
        this.contexts = contexts;
        this.calls = calls;
    }

    @Override
    public void mount(RouteTable table) {
        for (EvaluationCalls.UnaryMethod method : calls.unaryMethods())
            table.add(Route.postAsync(
                    method.path(),
                    Permission.KNOWN,
                    "connect" + method.path().replaceAll("\\W", ""),
                    request -> call(method, request)));
    }

    private CompletableFuture<Reply> call(EvaluationCalls.UnaryMethod method, Request request) {
        Optional<ConnectCodec> found = ConnectCodec.find(
                ConnectCodec.UNARY, request.header("Content-Type").orElse(""));
        if (found.isEmpty())
            return refuse(415, "Content-Type: not supported (expected: application/json or application/proto)");
        if (!request.header("Content-Encoding").orElse("identity").equals("identity"))
            return refuse(501, "Content-Encoding: not supported (expected: identity)");
        ConnectCodec codec = found.get();
        request.declareReadOnly();
        return contexts.run(reserve -> method.handler()
                        .apply(FlagCaller.of(request), codec.decode(request.body(), method.prototype(), reserve)))
                .thenApply(response -> Reply.bytes(200, codec.contentType(ConnectCodec.UNARY), codec.encode(response)))
                .exceptionally(ConnectRoutes::reportEvaluationFailure);
    }

    private static CompletableFuture<Reply> refuse(int status, String message) {
        return Reply.json(status, new ConnectError(ConnectError.UNIMPLEMENTED, message))
                .now();
    }

    private static Reply reportEvaluationFailure(Throwable failure) {
        if (!(Problems.unwrap(failure) instanceof FlagRpcException))
            throw new CompletionException(Problems.unwrap(failure));
        ConnectError error = ConnectError.of(failure);
        int status = switch (error.code()) {
            case "not_found" -> 404;
            case "invalid_argument" -> 400;
            default -> 500;
        };
        return Reply.json(status, error);
    }
}

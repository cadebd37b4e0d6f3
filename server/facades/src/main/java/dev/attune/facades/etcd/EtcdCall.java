package dev.attune.facades.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.http.Route;
import dev.attune.http.grpc.GrpcMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A call with one request and one response, which clients make over gRPC, or with JSON over HTTP.
 *
 * @param method {@code Service/Method}, with the package unless that is {@code etcdserverpb}
 * @param path the path of the JSON form, without the version
 * @param empty a request without fields
 */
record EtcdCall<Q extends Message, R extends Message>(
        String method, String path, Permission permission, Q empty, AddressedHandler<Q, R> handler) {
    EtcdCall(String method, String path, Permission permission, Q empty, Handler<Q, R> handler) {
        this(method, path, permission, empty, (caller, origin, request) -> handler.answer(caller, request));
    }

    /** Responds to a request. */
    @FunctionalInterface
    interface Handler<Q, R> {
        CompletableFuture<R> answer(Principal caller, Q request);
    }

    /** Responds to a request, and can look up the URL at which the client reached this node. */
    @FunctionalInterface
    interface AddressedHandler<Q, R> {
        CompletableFuture<R> answer(Principal caller, Supplier<String> origin, Q request);
    }

    GrpcMethod overGrpc() {
        @SuppressWarnings("unchecked") // The parser of a message gives messages of its own type.
        Parser<Q> parser = (Parser<Q>) empty.getParserForType();
        return GrpcMethod.unaryCounted(
                GatewayJson.toGrpcPath(method),
                permission,
                parser,
                (call, request) -> handler.answer(call.principal(), call::origin, request));
    }

    List<Route> asJson() {
        return GatewayJson.listRoutes(
                method,
                path,
                permission,
                request -> handler.answer(
                                request.principal(), request::origin, GatewayJson.parse(request.body(), empty))
                        .thenApply(response -> GatewayJson.toReply(GatewayJson.print(response))));
    }
}

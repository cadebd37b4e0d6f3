package dev.attune.facades.nacos;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Adds Nacos' HTTP routes to a table. Each route authenticates the caller and refuses {@link UnsupportedFields} first. */
final class NacosRouter {
    private static final int SMALL_FORM_BYTES = 8 << 10;

    private final RouteTable table;
    private final NacosAuthenticator callers;

    /** An authenticated request. */
    record HttpCall(Request request, Principal caller, Parameters parameters) {
        NacosApi api() {
            return parameters.api();
        }

        NacosCaller client() {
            return NacosAuthenticator.client(request);
        }
    }

    /** Handles a request on a worker thread. */
    @FunctionalInterface
    interface CallHandler {
        Reply handle(HttpCall call);
    }

    NacosRouter(RouteTable table, NacosAuthenticator callers) {
        this.table = table;
        this.callers = callers;
    }

    /** @param path below {@code /nacos} */
    void get(NacosApi api, String path, String operationId, CallHandler handler) {
        add(api, "GET", path, operationId, 0, onWorker(handler));
    }

    /** Adds a route whose handler must not block. */
    void getAsync(NacosApi api, String path, String operationId, Function<HttpCall, CompletableFuture<Reply>> handler) {
        add(api, "GET", path, operationId, 0, handler);
    }

    void post(NacosApi api, String path, String operationId, int bodyBytesMax, CallHandler handler) {
        add(api, "POST", path, operationId, bodyBytesMax, onWorker(handler));
    }

    void delete(NacosApi api, String path, String operationId, CallHandler handler) {
        add(api, "DELETE", path, operationId, SMALL_FORM_BYTES, onWorker(handler));
    }

    void longPoll(
            NacosApi api,
            String path,
            String operationId,
            int bodyBytesMax,
            Function<HttpCall, CompletableFuture<Reply>> handler) {
        add(api, "POST", path, operationId, bodyBytesMax, handler);
    }

    private static Function<HttpCall, CompletableFuture<Reply>> onWorker(CallHandler handler) {
        return call -> call.request().onWorker(() -> handler.handle(call));
    }

    private void add(
            NacosApi api,
            String method,
            String path,
            String operationId,
            int bodyBytesMax,
            Function<HttpCall, CompletableFuture<Reply>> handler) {
        String id = api == NacosApi.V1 ? operationId : operationId + api.name().substring(1);
        // The token can be in the form, so the listener cannot authenticate the caller.
        Route route = Route.ofAsync(method, "/nacos" + path, Permission.PUBLIC, id, request -> {
            Parameters parameters = new Parameters(request, api);
            return callers.of(NacosAuthenticator.findToken(request, parameters)).thenCompose(caller -> {
                UnsupportedFields.requireNone(parameters::get, !method.equals("GET"));
                return handler.apply(new HttpCall(request, caller, parameters));
            });
        });
        for (String name : Parameters.NAMES) route = route.query(name, "as in Nacos");
        for (String name : UnsupportedFields.names()) route = route.query(name, "refused");
        table.add(route.body(bodyBytesMax));
    }
}

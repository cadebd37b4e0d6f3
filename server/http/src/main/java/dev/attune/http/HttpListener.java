package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.api.problem.FieldErrors;
import dev.attune.http.memory.Reservation;
import dev.attune.http.metrics.RequestMetrics;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocketHandshake;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves HTTP/1.1, HTTP/2 and WebSocket on one port, for the native API or a compatibility API. For every request, it
 * resolves the route, authenticates, checks the route's permission, reads the body up to its limit and calls the
 * handler. Errors have the format of the path's {@link Facade}.
 */
public final class HttpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    private final Vertx vertx;
    private final RouteTable table;
    private final Authorizer authorizer;
    private final LiveStreams streams;
    private final RequestMetrics meters;
    private final RequestRunner runner;
    private final WorkerPool workers = new WorkerPool("attune-request", WorkerPool.REQUEST_THREADS);
    private volatile ConnectionLimiter connections = new ConnectionLimiter(0, 0);
    private volatile BodyReader bodies;
    private volatile ReplyWriter replies;
    private volatile HttpOptions options = HttpOptions.loopback(0);
    private @Nullable SharedPort port;

    /** Creates a listener whose metrics are not exported. */
    public HttpListener(Vertx vertx, RouteTable table, Authorizer authorizer, LiveStreams streams) {
        this(vertx, table, authorizer, streams, new RequestMetrics());
    }

    public HttpListener(
            Vertx vertx, RouteTable table, Authorizer authorizer, LiveStreams streams, RequestMetrics meters) {
        this.meters = meters;
        meters.addWorkers(workers::countWorking, workers::countQueued);
        this.vertx = vertx;
        this.table = table;
        this.authorizer = authorizer;
        this.streams = streams;
        this.bodies = new BodyReader(
                vertx, HttpTimeouts.usual().body(), streams.memory().requests());
        this.runner = new RequestRunner(vertx, streams.memory());
        this.replies = new ReplyWriter(vertx, streams, HttpTimeouts.usual().heartbeat());
    }

    /** Opens the port; completes with its number. */
    public CompletableFuture<Integer> listen(HttpOptions options) {
        HttpServerOptions serverOptions;
        try {
            serverOptions = ListenerOptions.of(options, table);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        this.options = options;
        bodies = new BodyReader(
                vertx, options.timeouts().body(), streams.memory().requests());
        replies = new ReplyWriter(vertx, streams, options.timeouts().heartbeat());
        connections = new ConnectionLimiter(options.connectionsMax(), options.unauthenticatedPerAddressMax());
        port = new SharedPort(
                vertx,
                serverOptions,
                server -> server.requestHandler(this::handle)
                        .invalidRequestHandler(this::refuseInvalid)
                        .webSocketHandshakeHandler(this::upgrade)
                        .connectionHandler(this::count));
        return port.open();
    }

    private void count(HttpConnection connection) {
        ConnectionLimiter limiter = connections;
        ConnectionLimiter.Peer peer = peer(connection.remoteAddress());
        // A proxy connects for many clients, so the limit per address does not apply.
        boolean fits = options.proxies().contains(peer.address()) ? limiter.openedByProxy() : limiter.opened(peer);
        // A WebSocket upgrade removes the connection's close handler, but keeps the channel.
        ((ConnectionBase) connection).channel().closeFuture().addListener(gone -> limiter.closed(peer));
        if (!fits) connection.close();
        else if (!table.facadeOf("/").exact()) AuthorityFilter.install(connection);
    }

    /**
     * Reloads the certificate files for new connections, and blocks until that is done. Open connections are not
     * affected.
     */
    public void renewTls() throws IOException {
        Optional<HttpOptions.Tls> tls = options.tls();
        if (port != null && tls.isPresent()) port.renewTls(ListenerOptions.readKeys(tls.get()));
    }

    /** Stops accepting connections, waits up to {@code drain} for running requests, then closes every connection. */
    public CompletableFuture<Void> shutdown(Duration drain) {
        if (port == null) return CompletableFuture.completedFuture(null);
        streams.closeAll();
        return port.shutdown(drain);
    }

    @Override
    public void close() {
        shutdown(Duration.ZERO);
    }

    private void handle(HttpServerRequest raw) {
        raw.pause();
        raw.response().exceptionHandler(gone -> {});
        raw.exceptionHandler(gone -> {});
        StreamingProtocol protocol = table.findStreamingProtocol(raw.getHeader("Content-Type"));
        Consumer<Throwable> failed =
                protocol == null ? failure -> fail(raw, failure) : failure -> protocol.refuse(raw, failure);
        Reply oversized = ConnectionMeter.checkFieldCount(raw);
        if (!ConnectionMeter.admit(raw, streams.memory(), failed::accept)) return;
        if (oversized != null) refuse(raw, oversized);
        else if (table.cors().addHeaders(raw)) replies.refuse(raw, Reply.empty(204));
        else if (protocol != null) onLoop(authenticate(raw), failed, caller -> protocol.handle(raw, caller));
        else route(raw);
    }

    private void refuseInvalid(HttpServerRequest raw) {
        Reply reply = ListenerOptions.explainLimit(raw.decoderResult().cause());
        if (reply == null) HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(raw);
        else replies.refuse(raw, reply);
    }

    private void route(HttpServerRequest raw) {
        try {
            if (raw.method().equals(HttpMethod.OPTIONS) && "*".equals(raw.uri())) {
                replies.refuse(raw, Reply.empty(204));
                return;
            }
            String path = raw.path() == null ? "" : raw.path();
            if (table.cleansPaths()) {
                path = PathCleaner.encodeSemicolons(path);
                Reply redirect = PathCleaner.findRedirect(path, raw.query());
                if (redirect != null) {
                    replies.refuse(raw, redirect);
                    return;
                }
            }
            Facade facade = table.facadeOf(raw.path());
            Map<String, String> query = facade.query(raw.query() == null ? "" : raw.query());
            RouteTable.Resolution found = table.resolve(raw.method().name(), facade.segments(path));
            Route route = found.route();
            if (route != null) measure(raw, route);
            Reply refusal = route == null ? notRouted(raw, found.methods()) : BodyReader.refusal(raw, route);
            if (refusal != null) {
                refuse(raw, refusal);
                return;
            }
            onLoop(
                    authenticate(raw),
                    failure -> fail(raw, failure),
                    principal -> authorize(raw, found, query, principal));
        } catch (RuntimeException e) {
            // A malformed request must fail only itself.
            fail(raw, e);
        }
    }

    private void measure(HttpServerRequest raw, Route route) {
        long begun = System.nanoTime();
        raw.response()
                .headersEndHandler(sent ->
                        meters.record(route.operationId(), raw.response().getStatusCode(), System.nanoTime() - begun));
    }

    private void authorize(
            HttpServerRequest raw, RouteTable.Resolution found, Map<String, String> query, Principal principal) {
        // A route can share the WebSocket's path. This follows authentication, because the SDK sends such a request to
        // learn why its token is refused.
        if (raw.headers().contains("Sec-WebSocket-Key")
                && table.webSocketAt(String.valueOf(raw.path())).isPresent()) {
            if (principal.role().isPresent()) table.reportMissingUpgrade();
            refuse(raw, upgradeRequired());
            return;
        }
        Route route = java.util.Objects.requireNonNull(found.route());
        if (route.verbs().isEmpty()) principal.require(route.permission());
        else requireVerbs(principal, route, found.parameters());
        for (String name : query.keySet())
            if (!route.query().containsKey(name) && table.facadeOf(raw.path()).exact())
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT,
                        "query: an unknown parameter " + FieldErrors.showName(name) + " (expected: "
                                + FieldErrors.listNames(route.query().keySet()) + ")");
        Reservation held = streams.memory().requests().reservation();
        bodies.read(
                raw,
                route,
                held,
                body -> run(
                        raw,
                        held,
                        new Request(
                                principal,
                                found,
                                query,
                                name -> header(raw, name),
                                body,
                                findClientAddress(raw),
                                streams.memory(),
                                workers)),
                refusal -> refuse(raw, refusal));
    }

    private String findClientAddress(HttpServerRequest raw) {
        return options.proxies()
                .findClient(
                        String.valueOf(raw.remoteAddress().hostAddress()),
                        raw.headers().getAll("X-Forwarded-For"));
    }

    /** Returns a header. The values of a repeated header are joined with commas. */
    private static Optional<String> header(HttpServerRequest raw, String name) {
        if (name.equals(Request.ORIGIN)) return Optional.of(Origins.find(raw));
        List<String> lines = raw.headers().getAll(name);
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", lines));
    }

    private void run(HttpServerRequest raw, Reservation body, Request request) {
        if (raw.response().closed() && request.isReadOnly()) {
            body.close();
            return;
        }
        if (raw.response().closed()) request.abandon();
        else raw.response().closeHandler(gone -> request.abandon());
        CompletableFuture<RequestRunner.Counted> handled = runner.run(request);
        ConnectionMeter.holdUntil(raw, handled);
        handled.whenComplete((done, failure) -> {
            // An open stream retains its request, whose body is no longer counted.
            if (failure == null && done.reply().events() != null) request.dropBody();
            body.close();
        });
        request.idleTimeoutSuspended().thenRun(() -> IdleTimeouts.suspendUntil(raw.connection(), handled));
        onLoop(
                Http2Upgrade.whenDone(raw, handled),
                failure -> {
                    handled.thenAccept(unsent -> unsent.release().run());
                    fail(raw, failure);
                },
                counted -> replies.send(raw, request.principal(), counted.reply())
                        .onComplete(sent -> counted.release().run()));
    }

    private void fail(HttpServerRequest raw, Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        if (!(cause instanceof AttuneException known) || known.code() == ErrorCode.INTERNAL)
            LOG.error(
                    "event=request-failed facade={} method={}",
                    table.facadeOf(raw.path()).name(),
                    raw.method(),
                    cause);
        if (raw.response().headWritten()) replies.abandon(raw);
        else refuse(raw, Problems.reply(cause));
    }

    /** Sends an error response in the format of the path's facade. */
    private void refuse(HttpServerRequest raw, Reply problem) {
        Facade.FailureForm failures = table.facadeOf(raw.path()).failures();
        replies.refuse(raw, failures.translateProblem(problem, raw.getHeader("Content-Type")));
    }

    private void upgrade(ServerWebSocketHandshake handshake) {
        Optional<RouteTable.WebSocketRoute> mount = table.webSocketAt(handshake.path());
        if (mount.isEmpty()) {
            handshake.reject(table.refusal().map(HttpListener::statusOf).orElse(404));
            return;
        }
        // A client that offers none of the subprotocols would not understand the first frame.
        if (!offers(
                handshake.headers().getAll("Sec-WebSocket-Protocol"),
                mount.get().subprotocols())) {
            handshake.reject(400);
            return;
        }
        // Only browsers send Origin. Refuse them, so that no web page can use its visitor's network access.
        if (handshake.headers().contains("Origin")) {
            handshake.reject(403);
            return;
        }
        onLoop(
                authenticate(
                        handshake.remoteAddress(),
                        () -> authorizer.authenticate(
                                Credential.bearer(handshake.headers().get("Authorization")))),
                failure -> handshake.reject(statusOf(failure)),
                principal -> accept(handshake, mount.get(), principal));
    }

    private static boolean offers(List<String> headers, List<String> subprotocols) {
        for (String header : headers)
            for (String each : header.split(",", -1)) if (subprotocols.contains(each.strip())) return true;
        return false;
    }

    private void accept(ServerWebSocketHandshake handshake, RouteTable.WebSocketRoute mount, Principal principal) {
        principal.require(mount.permission());
        MultiMap headers = handshake.headers();
        handshake.accept().onSuccess(socket -> {
            if (!ConnectionMeter.admit(socket, headers, streams.memory())) return;
            Runnable forget = streams.add(principal, () -> socket.close((short) 1008, "closed"));
            socket.closeHandler(gone -> forget.run());
            mount.handler().opened(socket, principal);
        });
    }

    private void requireVerbs(Principal principal, Route route, Map<String, String> parameters) {
        String[] names = {"env", "app", "file"};
        for (int i = 0; i < names.length; i++) names[i] = Percent.text(parameters.getOrDefault(names[i], ""));
        principal.requireInSomeOverlay(route.verbs(), names[0], names[1], names[2]);
    }

    private static ConnectionLimiter.Peer peer(SocketAddress remote) {
        return new ConnectionLimiter.Peer(String.valueOf(remote.hostAddress()), remote.port());
    }

    private CompletableFuture<Principal> authenticate(HttpServerRequest raw) {
        Credential credential = table.facadeOf(raw.path()).credential();
        var caller = authenticate(raw.remoteAddress(), () -> {
            table.admit(String.valueOf(raw.path()));
            return credential.caller(raw, authorizer);
        });
        ConnectionMeter.holdUntil(raw, caller);
        return caller;
    }

    /** Never throws: a failure is reported through the returned future. */
    private CompletableFuture<Principal> authenticate(
            SocketAddress remote, Supplier<CompletableFuture<Principal>> credential) {
        ConnectionLimiter limiter = connections;
        try {
            return credential.get().thenApply(principal -> {
                if (principal.role().isPresent()) limiter.markAuthenticated(peer(remote));
                return principal;
            });
        } catch (RuntimeException e) {
            // A malformed credential must fail only its own request.
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Continues on the connection's event loop when {@code future} completes, or immediately if it already has. Every
     * failure, in the future or in {@code then}, goes to {@code failed}. Otherwise a future would swallow it, and the
     * client would get no response.
     */
    private <T> void onLoop(CompletableFuture<T> future, Consumer<Throwable> failed, Consumer<T> then) {
        Context loop = vertx.getOrCreateContext();
        BiConsumer<T, @Nullable Throwable> step = (value, failure) -> {
            try {
                if (failure != null) failed.accept(failure);
                else then.accept(value);
            } catch (RuntimeException e) {
                // An exception must fail only this request.
                failed.accept(e);
            }
        };
        if (future.isDone()) future.whenComplete(step);
        else future.whenComplete((value, failure) -> loop.runOnContext(go -> step.accept(value, failure)));
    }

    /** Returns the error for a request that matches no route. */
    private Reply notRouted(HttpServerRequest raw, Set<String> methods) {
        Optional<Reply> other = table.refusal().map(Problems::reply);
        if (other.isPresent()) return other.get();
        String allowed = String.join(", ", methods);
        if (!methods.isEmpty() && raw.method().equals(HttpMethod.OPTIONS))
            return Reply.empty(204).header("Allow", allowed);
        if (!methods.isEmpty())
            return Problems.reply(
                            405,
                            ErrorCode.INVALID_ARGUMENT,
                            "This path does not support this method (expected: " + allowed + ").",
                            "See /openapi.json.")
                    .header("Allow", allowed);
        if (table.webSocketAt(String.valueOf(raw.path())).isPresent()) return upgradeRequired();
        return Problems.reply(ErrorCode.NOT_FOUND, "No such path; see /openapi.json.");
    }

    private static Reply upgradeRequired() {
        return Problems.reply(
                        426,
                        ErrorCode.INVALID_ARGUMENT,
                        "This path takes WebSocket connections only; a proxy between may have dropped the upgrade.",
                        "Let the proxy pass the headers Upgrade and Connection on.")
                .header("Upgrade", "websocket");
    }

    private static int statusOf(Throwable failure) {
        return Problems.unwrap(failure) instanceof AttuneException known ? Problems.status(known.code()) : 500;
    }

    /** Returns the names of the calls that the streaming protocols serve. */
    public Set<String> streamingCalls() {
        Set<String> all = new TreeSet<>();
        table.streamingProtocols().forEach(each -> all.addAll(each.calls()));
        return all;
    }

    /** Returns the routes of this listener, for the OpenAPI document. */
    public List<Route> routes() {
        return List.copyOf(table.routes());
    }
}

package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.http.Json;
import dev.attune.http.Pages;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestMemory;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The routes for liveness, readiness, metrics, the OpenAPI document and the home page. Those that need no token reveal
 * no stored data.
 */
public final class HealthRoutes implements Routes {
    private static final String HOME = """
            <!DOCTYPE html>
            <html lang="en">
            <head><meta charset="utf-8"><title>Attune</title></head>
            <body>
            <h1>Attune</h1>
            <p>This is a node of a configuration centre. People work with it in the <a href="/console/">console</a> or
            through the <code>attune</code> command, programs through the SDK or HTTP.</p>
            <pre>
            attune put prod/orders/application.properties -f config.properties   release a file
            attune get prod/orders/application.properties                        read it
            attune list prod                                                     what there is
            attune --help                                                        everything else
            </pre>
            <ul>
            <li><a href="/manual/">manual</a>: the guides and the reference</li>
            <li><a href="/openapi.json">openapi.json</a>: every call over HTTP</li>
            <li><a href="/attune/v1/kv.proto">kv.proto</a>: the gRPC service on this port</li>
            <li><a href="/readyz">readyz</a>: whether this node serves</li>
            </ul>
            <p>Everything else asks for a token: <code>Authorization: Bearer attune_…</code></p>
            </body>
            </html>
            """;

    private final Supplier<Optional<String>> notReady;
    private final Supplier<Optional<String>> staleness;
    private final Supplier<CompletableFuture<String>> metrics;
    /** Null until the first request for the OpenAPI document. */
    private @Nullable Bytes document;

    /**
     * @param notReady empty if the node is ready, or else a one-line reason
     * @param staleness the age of the data on a read replica that is cut off
     * @param metrics all metrics in the Prometheus text format
     */
    public HealthRoutes(
            Supplier<Optional<String>> notReady,
            Supplier<Optional<String>> staleness,
            Supplier<CompletableFuture<String>> metrics) {
        this.notReady = notReady;
        this.staleness = staleness;
        this.metrics = metrics;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/", Permission.PUBLIC, "home", HealthRoutes::home)
                .returns(200, "text/html")
                .summary("What this is and where to go on, for people"));
        // The probes and the metrics respond even while every worker is busy.
        table.add(Route.getAsync("/healthz", Permission.PUBLIC, "healthz", this::health)
                .returns(200, "text/plain")
                .summary("200 while the process is up"));
        table.add(Route.getAsync("/readyz", Permission.PUBLIC, "readyz", this::ready)
                .returns(200, "text/plain")
                .returns(503, "text/plain")
                .summary("200 while the node serves, else 503"));
        table.add(Route.getAsync("/metrics", Permission.MONITOR, "metrics", this::metrics)
                .returns(200, "text/plain")
                .summary("Metrics in the Prometheus text format"));
        // Built on first use: routes may be mounted after this one.
        table.add(Route.get("/openapi.json", Permission.PUBLIC, "openapi", request -> openapi(request, document(table)))
                .returns(200, "application/json")
                .summary("This document"));
        table.add(Route.get("/attune/v1/kv.proto", Permission.PUBLIC, "grpcDefinition", request -> definition())
                .returns(200, "text/plain")
                .summary("The gRPC service on this port, in the protocol buffers language"));
    }

    private static Reply home(Request request) {
        String page = HOME.replace("href=\"", "href=\"" + Pages.proxyPrefix(request));
        return Reply.bytes(200, "text/html; charset=utf-8", Bytes.utf8(page));
    }

    private CompletableFuture<Reply> health(Request request) {
        return Reply.bytes(200, "text/plain; charset=utf-8", Bytes.utf8("up\n")).now();
    }

    private CompletableFuture<Reply> ready(Request request) {
        Optional<String> reason = notReady.get();
        return Reply.bytes(
                        reason.isEmpty() ? 200 : 503,
                        "text/plain; charset=utf-8",
                        Bytes.utf8(reason.or(() -> staleness.get().map(age -> "ready. " + age))
                                        .orElse("ready") + "\n"))
                .now();
    }

    private CompletableFuture<Reply> metrics(Request request) {
        return metrics.get()
                .thenApply(text -> Reply.bytes(200, "text/plain; version=0.0.4; charset=utf-8", Bytes.utf8(text)));
    }

    private static Reply definition() {
        try (InputStream in = HealthRoutes.class.getResourceAsStream("/attune/v1/kv.proto")) {
            if (in == null) throw new AttuneException(ErrorCode.INTERNAL, "kv.proto: not in this build");
            return Reply.bytes(200, "text/plain; charset=utf-8", Bytes.wrap(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized Bytes document(RouteTable table) {
        if (document == null) document = Json.write(OpenApi.document(table.routes()));
        return document;
    }

    private static Reply openapi(Request request, Bytes document) {
        String prefix = Pages.proxyPrefix(request);
        if (prefix.isEmpty()) return Reply.bytes(200, "application/json", document);
        RequestMemory.announce(Json.estimateTreeBytes(document));
        ObjectNode json = (ObjectNode) Json.tree(document);
        json.putArray("servers").addObject().put("url", prefix);
        return Reply.json(200, json);
    }
}

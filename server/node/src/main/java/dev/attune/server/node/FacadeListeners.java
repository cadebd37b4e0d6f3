package dev.attune.server.node;

import dev.attune.access.Principal;
import dev.attune.http.Authorizer;
import dev.attune.http.HttpListener;
import dev.attune.http.HttpOptions;
import dev.attune.http.RouteTable;
import dev.attune.http.metrics.RequestMetrics;
import dev.attune.server.datadir.FailureMessages;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.state.NodeThreads;
import dev.attune.services.node.facade.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The listeners for clients of other config servers. */
final class FacadeListeners {
    private static final long TOKEN_SECONDS = 2;

    private final Services services;
    private final RequestMetrics requests;
    private final NodeThreads threads;
    private final Consumer<String> admission;
    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final List<HttpListener> listeners = new CopyOnWriteArrayList<>();

    FacadeListeners(Services services, RequestMetrics requests, NodeThreads threads, Consumer<String> admission) {
        this.admission = admission;
        this.requests = requests;
        this.threads = threads;
        this.services = services;
    }

    /** Returns the first port of each open compatibility API. */
    List<Integer> ports() {
        return List.copyOf(ports);
    }

    /** Opens the ports of one compatibility API. */
    void open(FacadeOptions facade) throws IOException {
        HttpOptions http = facade.http();
        Authorizer callers = facade.anonymousToken()
                .<Authorizer>map(token -> new AnonymousTokenAuthorizer(services.authorizer(), token))
                .orElse(services.authorizer());
        Map<Integer, RouteTable> tables;
        try {
            tables = facade.protocol().serve(facade.settings(), services.withAuthorizer(callers));
        } catch (IllegalArgumentException e) {
            throw new IOException("--facade " + facade.protocol().name() + ": " + e.getMessage(), e);
        }
        tables.values().forEach(each -> each.admitBy(admission));
        String name = facade.protocol().name();
        int first = open(
                name,
                new HttpListener(
                        services.vertx(), Objects.requireNonNull(tables.get(0)), callers, services.streams(), requests),
                http);
        for (Map.Entry<Integer, RouteTable> each : tables.entrySet())
            if (each.getKey() != 0)
                open(
                        name,
                        new HttpListener(services.vertx(), each.getValue(), callers, services.streams(), requests),
                        http.withPort(first + each.getKey()));
        facade.anonymousToken().ifPresent(this::follow);
        ports.add(first);
    }

    private void follow(AnonymousToken token) {
        LeaderTasks.onEveryNode(threads).every(TOKEN_SECONDS, "anonymous-token", token::readAgain);
    }

    private int open(String name, HttpListener listener, HttpOptions options) throws IOException {
        listeners.add(listener);
        try {
            return listener.listen(options).join();
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException(
                    "--facade " + name + ": " + options.host() + ":" + options.port() + " cannot be used: "
                            + FailureMessages.text(cause) + ". Name another address with --facade " + name
                            + "=HOST:PORT.",
                    cause);
        }
    }

    void renewTls() throws IOException {
        for (HttpListener each : listeners) each.renewTls();
    }

    CompletableFuture<Void> shutdown(Duration drain) {
        return CompletableFuture.allOf(
                listeners.stream().map(each -> each.shutdown(drain)).toArray(CompletableFuture[]::new));
    }

    /** Gives callers without a credential the permissions of a token. */
    private record AnonymousTokenAuthorizer(Authorizer authorizer, AnonymousToken token) implements Authorizer {
        @Override
        public CompletableFuture<Principal> authenticate(Optional<String> bearerToken) {
            return authorizer.authenticate(bearerToken.or(() -> Optional.of(token.text())));
        }
    }
}

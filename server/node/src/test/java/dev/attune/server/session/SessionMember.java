package dev.attune.server.session;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.http.Authorizer;
import dev.attune.http.HttpListener;
import dev.attune.http.HttpOptions;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.ServerFrame;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.write.publish.FileServices;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A member's API port with nothing but the session on it. Tokens are the words of the roles. */
final class SessionMember implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final HttpListener listener;
    private final LiveStreams streams = new LiveStreams();
    private final AtomicInteger sessions = new AtomicInteger();
    private final int port;
    private final MemoryBudget memory;

    SessionMember(String clusterId, String memberId, InMemoryKeyspace keyspace, SubscriptionService subscriptions) {
        this(clusterId, memberId, keyspace, subscriptions, HttpOptions.loopback(0));
    }

    SessionMember(
            String clusterId,
            String memberId,
            InMemoryKeyspace keyspace,
            SubscriptionService subscriptions,
            HttpOptions options) {

        Authorizer authorizer = token -> {
            if (token.isEmpty()) return CompletableFuture.completedFuture(Principal.ANONYMOUS);
            try {
                Role role = Role.parse(token.get());
                return CompletableFuture.completedFuture(new Principal(role.word(), Optional.of(role), role.word()));
            } catch (AttuneException e) {
                return CompletableFuture.failedFuture(new AttuneException(ErrorCode.UNAUTHENTICATED, "unknown"));
            }
        };
        RouteTable table = new RouteTable();
        SessionServices services = new SessionServices(
                new KeyService(keyspace, keyspace, new Audit(Clock.systemUTC())),
                subscriptions,
                () -> {
                    sessions.incrementAndGet();
                    return new ServerFrame.Hello(clusterId, memberId, "test", 1, 16384);
                },
                FileServices.create(keyspace, Clock.systemUTC()));
        memory = services.memory();
        new SessionRoutes(services, new SessionRoutes.Gate(tokenId -> {}, null, Optional::empty, caller -> false))
                .mount(table);
        listener = new HttpListener(vertx, table, authorizer, streams);
        port = listener.listen(options).join();
    }

    /** How many sessions were opened so far. */
    int sessions() {
        return sessions.get();
    }

    MemoryBudget memory() {
        return memory;
    }

    String endpoint() {
        return "127.0.0.1:" + port;
    }

    /** Cuts every session, as a crash would, while the port stays open. */
    void cutSessions() {
        for (Role role : Role.values()) streams.closeForToken(role.word(), 0);
    }

    /** Ends the listener, as a death of the member would. */
    void cutForGood() {
        listener.shutdown(java.time.Duration.ZERO)
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    @Override
    public void close() {
        listener.shutdown(java.time.Duration.ZERO)
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }
}

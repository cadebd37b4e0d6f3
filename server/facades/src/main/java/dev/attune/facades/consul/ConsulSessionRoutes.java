package dev.attune.facades.consul;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.LongWaits;
import dev.attune.facades.consul.ConsulSessionStore.ActiveSession;
import dev.attune.facades.consul.ConsulSessionStore.Listing;
import dev.attune.http.Json;
import dev.attune.http.LiveStreams;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.memory.MappedList;
import dev.attune.services.base.keys.GrpcKeepAliveStream;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The routes below {@code /v1/session/}. */
final class ConsulSessionRoutes {
    private final KeyService keys;
    private final LiveStreams streams;
    private final ConsulSessionStore sessions;
    private final ConsulStatusRoutes status;

    ConsulSessionRoutes(KeyService keys, LiveStreams streams, ConsulStatusRoutes status) {
        this.keys = keys;
        this.streams = streams;
        this.sessions = new ConsulSessionStore(keys);
        this.status = status;
    }

    void mount(ConsulParameters table) {
        table.add(Route.putAsync("/v1/session/create", Permission.WRITE_KEYS, "consulCreateSession", this::create)
                .body(64 << 10));
        table.add(Route.putAsync("/v1/session/renew/{id}", Permission.WRITE_KEYS, "consulRenewSession", this::renew));
        table.add(Route.putAsync(
                "/v1/session/destroy/{id}", Permission.WRITE_KEYS, "consulDestroySession", this::destroy));
        table.add(Route.getAsync("/v1/session/info/{id}", Permission.READ_KEYS, "consulGetSession", this::describe));
        table.add(Route.getAsync(
                "/v1/session/list", Permission.READ, "consulListSessions", request -> list(request, node -> true)));
        table.add(Route.getAsync(
                "/v1/session/node/{node}",
                Permission.READ,
                "consulListNodeSessions",
                request -> list(request, request.path("node")::equalsIgnoreCase)));
    }

    private CompletableFuture<Reply> create(Request request) {
        JsonNode body = request.body().isEmpty() ? Json.object() : Json.tree(request.body());
        return sessions.create(request.principal(), SessionSettings.parse(body, status.nodeName()))
                .thenApply(session -> Reply.json(200, Json.object().put("ID", session.id())));
    }

    private CompletableFuture<Reply> renew(Request request) {
        String id = request.path("id");
        Optional<ConsulSession> session = ConsulSession.find(id);
        Reply ended = ConsulReplies.text(404, "Session id '" + id + "' not found");
        if (session.isEmpty()) return ended.now();
        return keys.keepAlive(request.principal(), session.get().lease())
                .thenCompose(renewed -> sessions.find(request.principal(), session.get(), ReadLevel.LINEARIZABLE))
                .thenApply(found -> found.sessions().isEmpty() ? ended : toReply(found.sessions()))
                .exceptionally(GrpcKeepAliveStream.ifLeaseGone(ended));
    }

    private CompletableFuture<Reply> destroy(Request request) {
        Optional<ConsulSession> session = ConsulSession.find(request.path("id"));
        Reply destroyed = Reply.json(200, true);
        if (session.isEmpty()) return destroyed.now();
        return keys.revokeLease(request.principal(), session.get().lease())
                .thenApply(done -> destroyed)
                .exceptionally(GrpcKeepAliveStream.ifLeaseGone(destroyed));
    }

    private CompletableFuture<Reply> describe(Request request) {
        ConsulSession session = ConsulSession.find(request.path("id")).orElse(ConsulSession.UNKNOWN);
        return query(request, session.lease(), level -> sessions.find(request.principal(), session, level));
    }

    private CompletableFuture<Reply> list(Request request, Predicate<String> matchesNode) {
        return query(
                request,
                KeyService.ALL_LEASES,
                level -> sessions.list(request.principal(), level)
                        .thenApply(all -> new Listing(
                                all.sessions().stream()
                                        .filter(each ->
                                                matchesNode.test(each.settings().node()))
                                        .toList(),
                                all.revision())));
    }

    /** Responds with the result of the read. A blocking query first waits until the selected leases have changed after its index. */
    private CompletableFuture<Reply> query(
            Request request, long lease, Function<ReadLevel, CompletableFuture<Listing>> read) {
        Principal caller = request.principal();
        BlockingQuery query = BlockingQuery.parse(request);
        ReadLevel level = ConsulParameters.parseReadLevel(request);
        CompletableFuture<Long> waited = query.index() == 0
                ? CompletableFuture.completedFuture(0L)
                : keys.revision(caller)
                        .thenCompose(revision -> keys.lastLeaseChange(caller, lease, revision)
                                .thenCompose(last -> last > query.index()
                                        ? CompletableFuture.completedFuture(last)
                                        : LongWaits.park(
                                                request,
                                                streams,
                                                query.awaitChange(
                                                        keys.watchLeaseDescriptions(caller, lease, revision + 1)),
                                                0L)));
        return waited.thenCompose(changed -> read.apply(level))
                .thenCompose(found -> keys.lastLeaseChange(caller, lease, found.revision())
                        .thenApply(index -> status.addHeaders(request, toReply(found.sessions()), index)));
    }

    private static Reply toReply(List<ActiveSession> sessions) {
        return Reply.json(200, MappedList.of(sessions, ActiveSession::toJson));
    }
}

package dev.attune.facades.consul;

import dev.attune.access.Principal;
import dev.attune.http.Json;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keys.GrpcKeepAliveStream;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ObjectNode;

/** Stores each session as a lease whose description holds its settings. Thread-safe. */
final class ConsulSessionStore {
    private final KeyService keys;

    /** A session that has not ended, with the revision that created it. */
    record ActiveSession(ConsulSession session, SessionSettings settings, long index) {
        ObjectNode toJson() {
            ObjectNode json = Json.object().put("ID", session.id());
            json.setAll(settings.toJson());
            return json.put("CreateIndex", index).put("ModifyIndex", index);
        }
    }

    /** The sessions at a revision. */
    record Listing(List<ActiveSession> sessions, long revision) {}

    ConsulSessionStore(KeyService keys) {
        this.keys = keys;
    }

    CompletableFuture<ConsulSession> create(Principal caller, SessionSettings settings) {
        ConsulSession session = ConsulSession.generate(settings.deletes());
        return keys.grantLease(caller, session.lease(), settings.leaseTtl().toMillis(), Json.write(settings.toJson()))
                .thenApply(done -> session);
    }

    CompletableFuture<Listing> list(Principal caller, ReadLevel level) {
        return keys.readLeaseDescriptions(caller, KeyService.ALL_LEASES, 0, level)
                .thenApply(ConsulSessionStore::decode);
    }

    /** Returns a listing with this session, or an empty one if the session has ended. */
    CompletableFuture<Listing> find(Principal caller, ConsulSession session, ReadLevel level) {
        return keys.readLeaseDescriptions(caller, session.lease(), 0, level).thenCompose(done -> {
            if (session.hasSettings()) return CompletableFuture.completedFuture(decode(done));
            return keys.lease(caller, session.lease())
                    .thenApply(lease -> new SessionSettings(
                            "", "", Duration.ZERO, session.deletes(), lease.ttlMillis() / 1_000 + "s", false))
                    .thenApply(settings -> List.of(new ActiveSession(session, settings, 0)))
                    .exceptionally(GrpcKeepAliveStream.ifLeaseGone(List.of()))
                    .thenApply(found -> new Listing(found, done.revision()));
        });
    }

    /** Returns the settings of the session if it ended in exactly this revision. Blocks. */
    Optional<SessionSettings> findEndedAt(Principal caller, long lease, long revision) {
        if (Futures.await(keys.lastLeaseChange(caller, lease, revision)) != revision) return Optional.empty();
        Listing before =
                decode(Futures.await(keys.readLeaseDescriptions(caller, lease, revision - 1, ReadLevel.STALE)));
        return before.sessions().stream().findFirst().map(ActiveSession::settings);
    }

    private static Listing decode(CommandResult done) {
        List<ActiveSession> sessions = new ArrayList<>();
        for (KeyValue each :
                ConsulReader.result(done, OperationResult.Range.class).keyValues()) {
            SessionSettings settings = SessionSettings.parse(Json.tree(each.value()), "");
            sessions.add(new ActiveSession(
                    new ConsulSession(each.leaseId(), settings.deletes()), settings, each.createRevision()));
        }
        return new Listing(sessions, done.revision());
    }
}

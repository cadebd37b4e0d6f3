package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.api.kv.GrantedLease;
import dev.attune.api.kv.LeaseInfo;
import dev.attune.api.kv.LeaseList;
import dev.attune.api.kv.LeaseRenewal;
import dev.attune.api.kv.LeaseRequest;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.LeaseTracker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The routes that grant, renew, inspect and revoke leases. Ids are JSON strings, because JavaScript rounds large
 * numbers.
 */
public final class LeaseRoutes implements Routes {
    private final KeyService keys;

    public LeaseRoutes(KeyService keys) {
        this.keys = keys;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.postAsync("/api/v1/leases", Permission.WRITE_KEYS, "leaseGrant", this::grant)
                .accepts(LeaseRequest.class)
                .returns(201, GrantedLease.class)
                .headers(ApiHeader.REVISION)
                .summary("Grants a lease."));
        table.add(Route.getAsync("/api/v1/leases", Permission.READ, "leaseList", this::list)
                .returns(200, LeaseList.class)
                .summary("Every lease's id"));
        table.add(Route.getAsync("/api/v1/leases/{id}", Permission.READ_KEYS, "leaseGet", this::get)
                .returns(200, LeaseInfo.class)
                .summary("A lease, what is left of its time, and its keys"));
        table.add(Route.postAsync(
                        "/api/v1/leases/{id}/keepalive", Permission.WRITE_KEYS, "leaseKeepAlive", this::keepAlive)
                .returns(200, LeaseRenewal.class)
                .summary("Gives a lease its full time again"));
        table.add(Route.deleteAsync("/api/v1/leases/{id}", Permission.WRITE_KEYS, "leaseRevoke", this::revoke)
                .returns(204)
                .headers(ApiHeader.REVISION)
                .summary("Ends a lease and deletes its keys"));
    }

    private CompletableFuture<Reply> grant(Request request) {
        long ttlMillis = request.json(LeaseRequest.class).ttlMillis();
        if (ttlMillis < LeaseTracker.TTL_MILLIS_MIN)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "ttlMillis: " + ttlMillis + " (expected: >= " + LeaseTracker.TTL_MILLIS_MIN + ")");
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return keys.grantLease(request.principal(), id, ttlMillis)
                .thenApply(done -> Reply.json(201, new GrantedLease(Long.toString(id), ttlMillis))
                        .revision(done.revision()));
    }

    private CompletableFuture<Reply> list(Request request) {
        return keys.leases(request.principal())
                .thenApply(all -> Reply.json(
                        200, new LeaseList(all.stream().map(String::valueOf).toList())));
    }

    private CompletableFuture<Reply> get(Request request) {
        return keys.lease(request.principal(), id(request))
                .thenApply(lease -> Reply.json(
                        200,
                        new LeaseInfo(
                                Long.toString(lease.id()),
                                lease.ttlMillis(),
                                lease.remainingMillis(),
                                keys.listKeys(request.principal(), lease).stream()
                                        .map(KvJson::toLeaseKey)
                                        .toList())));
    }

    private CompletableFuture<Reply> keepAlive(Request request) {
        return keys.keepAlive(request.principal(), id(request))
                .thenApply(ttlMillis -> Reply.json(200, new LeaseRenewal(ttlMillis)));
    }

    private CompletableFuture<Reply> revoke(Request request) {
        return keys.revokeLease(request.principal(), id(request))
                .thenApply(done -> Reply.empty(204).revision(done.revision()));
    }

    private static long id(Request request) {
        try {
            return Long.parseLong(request.path("id"));
        } catch (NumberFormatException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "lease id: not a whole number", e);
        }
    }
}

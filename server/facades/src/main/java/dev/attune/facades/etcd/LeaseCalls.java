package dev.attune.facades.etcd;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.etcd.wire.LeaseGrantRequest;
import dev.attune.facades.etcd.wire.LeaseGrantResponse;
import dev.attune.facades.etcd.wire.LeaseKeepAliveRequest;
import dev.attune.facades.etcd.wire.LeaseKeepAliveResponse;
import dev.attune.facades.etcd.wire.LeaseLeasesRequest;
import dev.attune.facades.etcd.wire.LeaseLeasesResponse;
import dev.attune.facades.etcd.wire.LeaseRevokeRequest;
import dev.attune.facades.etcd.wire.LeaseRevokeResponse;
import dev.attune.facades.etcd.wire.LeaseStatus;
import dev.attune.facades.etcd.wire.LeaseTimeToLiveRequest;
import dev.attune.facades.etcd.wire.LeaseTimeToLiveResponse;
import dev.attune.facades.etcd.wire.ResponseHeader;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keys.GrpcKeepAliveStream;
import dev.attune.services.base.keys.KeyService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** The service {@code Lease}. */
final class LeaseCalls {
    private static final long TTL_MAX = 9_000_000_000L;
    private static final long TTL_MIN = 2;

    private final KeyService keys;

    LeaseCalls(KeyService keys) {
        this.keys = keys;
    }

    List<EtcdCall<?, ?>> all() {
        return List.of(
                new EtcdCall<>(
                        "Lease/LeaseGrant",
                        "lease/grant",
                        Permission.WRITE_KEYS,
                        LeaseGrantRequest.getDefaultInstance(),
                        this::grant),
                new EtcdCall<>(
                        "Lease/LeaseRevoke",
                        "lease/revoke",
                        Permission.WRITE_KEYS,
                        LeaseRevokeRequest.getDefaultInstance(),
                        this::revoke),
                new EtcdCall<>(
                        "Lease/LeaseTimeToLive",
                        "lease/timetolive",
                        Permission.READ_KEYS,
                        LeaseTimeToLiveRequest.getDefaultInstance(),
                        this::left),
                new EtcdCall<>(
                        "Lease/LeaseLeases",
                        "lease/leases",
                        Permission.READ,
                        LeaseLeasesRequest.getDefaultInstance(),
                        this::leases));
    }

    private CompletableFuture<LeaseGrantResponse> grant(Principal caller, LeaseGrantRequest request) {
        if (request.getTTL() > TTL_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, EtcdFailures.TTL + " (expected: <= " + TTL_MAX + " seconds)");
        long ttl = Math.max(TTL_MIN, request.getTTL());
        long id = request.getID() != 0
                ? request.getID()
                : ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return keys.grantLease(caller, id, ttl * 1_000)
                .thenApply(done -> LeaseGrantResponse.newBuilder()
                        .setHeader(ResponseMapper.header(done.revision()))
                        .setID(id)
                        .setTTL(ttl)
                        .build());
    }

    private CompletableFuture<LeaseRevokeResponse> revoke(Principal caller, LeaseRevokeRequest request) {
        return keys.revokeLease(caller, request.getID())
                .thenApply(done -> LeaseRevokeResponse.newBuilder()
                        .setHeader(ResponseMapper.header(done.revision()))
                        .build());
    }

    private CompletableFuture<LeaseTimeToLiveResponse> left(Principal caller, LeaseTimeToLiveRequest request) {
        LeaseTimeToLiveResponse.Builder answer =
                LeaseTimeToLiveResponse.newBuilder().setID(request.getID()).setTTL(-1);
        return keys.lease(caller, request.getID())
                .thenApply(lease -> {
                    if (request.getKeys())
                        for (Bytes each : keys.listKeys(caller, lease)) answer.addKeys(ResponseMapper.string(each));
                    return answer.setTTL(lease.remainingMillis() / 1_000).setGrantedTTL(lease.ttlMillis() / 1_000);
                })
                .exceptionally(GrpcKeepAliveStream.ifLeaseGone(answer))
                .thenCompose(_ -> readHeader(caller))
                .thenApply(header -> answer.setHeader(header).build());
    }

    private CompletableFuture<LeaseLeasesResponse> leases(Principal caller, LeaseLeasesRequest request) {
        return keys.leases(caller)
                .thenCompose(leases -> readHeader(caller).thenApply(header -> {
                    LeaseLeasesResponse.Builder answer =
                            LeaseLeasesResponse.newBuilder().setHeader(header);
                    for (Long each : leases)
                        answer.addLeases(LeaseStatus.newBuilder().setID(each));
                    return answer.build();
                }));
    }

    /** Completes with a header that has this node's revision, which lease operations do not return. */
    private CompletableFuture<ResponseHeader> readHeader(Principal caller) {
        return keys.revision(caller).thenApply(ResponseMapper::header);
    }

    EtcdStream keepAliveStream() {
        return new EtcdStream(
                "Lease/LeaseKeepAlive",
                "lease/keepalive",
                Permission.WRITE_KEYS,
                LeaseKeepAliveRequest.getDefaultInstance(),
                EtcdStream.Kind.PAIRED,
                this::keepAlive);
    }

    private GrpcKeepAliveStream keepAlive(ServerCall call) {
        return new GrpcKeepAliveStream(
                call,
                keys,
                bytes -> GrpcMethod.parse(LeaseKeepAliveRequest.parser(), bytes).getID(),
                (lease, ttlMillis) -> readHeader(call.principal())
                        .thenApply(header -> LeaseKeepAliveResponse.newBuilder()
                                .setHeader(header)
                                .setID(lease)
                                .setTTL(ttlMillis / 1_000)
                                .build()));
    }
}

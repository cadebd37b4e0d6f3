package dev.attune.server.grpc;

import dev.attune.access.Permission;
import dev.attune.http.grpc.GrpcCall;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.GrpcKeepAliveStream;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import dev.attune.v1.CompactRequest;
import dev.attune.v1.CompactResponse;
import dev.attune.v1.DeleteRangeRequest;
import dev.attune.v1.DeleteRangeResponse;
import dev.attune.v1.LeaseGrantRequest;
import dev.attune.v1.LeaseGrantResponse;
import dev.attune.v1.LeaseKeepAliveRequest;
import dev.attune.v1.LeaseKeepAliveResponse;
import dev.attune.v1.LeaseRevokeRequest;
import dev.attune.v1.LeaseRevokeResponse;
import dev.attune.v1.PutRequest;
import dev.attune.v1.PutResponse;
import dev.attune.v1.RangeRequest;
import dev.attune.v1.RangeResponse;
import dev.attune.v1.TxnRequest;
import dev.attune.v1.TxnResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** The service {@code attune.v1.Kv}: the same keys, permissions and limits as the REST calls. */
public final class KvService {
    private static final String PREFIX = "/attune.v1.Kv/";

    private final KeyService keys;

    public KvService(KeyService keys) {
        this.keys = keys;
    }

    public List<GrpcMethod> methods() {
        return List.of(
                GrpcMethod.unaryCounted(PREFIX + "Range", Permission.READ_KEYS, RangeRequest.parser(), this::range),
                GrpcMethod.unaryCounted(PREFIX + "Put", Permission.WRITE_KEYS, PutRequest.parser(), this::put),
                GrpcMethod.unaryCounted(
                        PREFIX + "DeleteRange", Permission.WRITE_KEYS, DeleteRangeRequest.parser(), this::deleteRange),
                GrpcMethod.unaryCounted(PREFIX + "Txn", Permission.WRITE_KEYS, TxnRequest.parser(), this::txn),
                GrpcMethod.unaryCounted(PREFIX + "Compact", Permission.ADMIN, CompactRequest.parser(), this::compact),
                GrpcMethod.unaryCounted(
                        PREFIX + "LeaseGrant", Permission.WRITE_KEYS, LeaseGrantRequest.parser(), this::grant),
                GrpcMethod.unaryCounted(
                        PREFIX + "LeaseRevoke", Permission.WRITE_KEYS, LeaseRevokeRequest.parser(), this::revoke),
                new GrpcMethod(PREFIX + "LeaseKeepAlive", Permission.WRITE_KEYS, true, this::keepAlive),
                new GrpcMethod(PREFIX + "Watch", Permission.READ_KEYS, true, call -> new WatchStream(call, keys)));
    }

    private CompletableFuture<RangeResponse> range(GrpcCall call, RangeRequest request) {
        ReadLevel level = ReadLevel.LINEARIZABLE;
        if (request.getMinRevision() < 0 || (request.getMinRevision() > 0 && !request.getStale()))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "min_revision: without stale, or negative");
        if (request.getStale()) level = ReadLevel.atLeast(request.getMinRevision());
        return keys.read(call.principal(), KvMessages.range(request), level)
                .thenApply(done -> KvMessages.range(done.revision(), result(done, OperationResult.Range.class)));
    }

    private CompletableFuture<PutResponse> put(GrpcCall call, PutRequest request) {
        return mutate(call, KvMessages.put(request))
                .thenApply(done -> KvMessages.put(done.revision(), result(done, OperationResult.Put.class)));
    }

    private CompletableFuture<DeleteRangeResponse> deleteRange(GrpcCall call, DeleteRangeRequest request) {
        return mutate(call, KvMessages.delete(request))
                .thenApply(done -> KvMessages.delete(done.revision(), result(done, OperationResult.Delete.class)));
    }

    private CompletableFuture<TxnResponse> txn(GrpcCall call, TxnRequest request) {
        return mutate(call, KvMessages.txn(request))
                .thenApply(done -> KvMessages.txn(done.revision(), result(done, OperationResult.Txn.class)));
    }

    private CompletableFuture<CompactResponse> compact(GrpcCall call, CompactRequest request) {
        return keys.compact(call.principal(), request.getRevision())
                .thenApply(done -> CompactResponse.newBuilder()
                        .setRevision(done.revision())
                        .build());
    }

    private CompletableFuture<LeaseGrantResponse> grant(GrpcCall call, LeaseGrantRequest request) {
        if (request.getTtlMillis() < LeaseTracker.TTL_MILLIS_MIN)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "ttl_millis: " + request.getTtlMillis() + " (expected: >= " + LeaseTracker.TTL_MILLIS_MIN + ")");
        if (request.getLeaseId() < 0) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "lease_id: negative");
        long id = request.getLeaseId() != 0
                ? request.getLeaseId()
                : ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return keys.grantLease(call.principal(), id, request.getTtlMillis())
                .thenApply(done -> LeaseGrantResponse.newBuilder()
                        .setRevision(done.revision())
                        .setLeaseId(id)
                        .setTtlMillis(request.getTtlMillis())
                        .build());
    }

    private CompletableFuture<LeaseRevokeResponse> revoke(GrpcCall call, LeaseRevokeRequest request) {
        return keys.revokeLease(call.principal(), request.getLeaseId())
                .thenApply(done -> LeaseRevokeResponse.newBuilder()
                        .setRevision(done.revision())
                        .build());
    }

    private CompletableFuture<CommandResult> mutate(GrpcCall call, Operation operation) {
        return keys.write(call.principal(), call.requestId(), operation);
    }

    private static <R extends OperationResult> R result(CommandResult done, Class<R> kind) {
        OperationResult result = done.result();
        if (kind.isInstance(result)) return kind.cast(result);
        throw new AttuneException(ErrorCode.ALREADY_APPLIED, "Carried out before; its result is no longer kept.");
    }

    private GrpcKeepAliveStream keepAlive(GrpcCall of) {
        return new GrpcKeepAliveStream(
                of,
                keys,
                bytes -> GrpcMethod.parse(LeaseKeepAliveRequest.parser(), bytes).getLeaseId(),
                (lease, ttlMillis) -> CompletableFuture.completedFuture(LeaseKeepAliveResponse.newBuilder()
                        .setLeaseId(lease)
                        .setTtlMillis(ttlMillis)
                        .build()));
    }
}

package dev.attune.facades.etcd;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.etcd.wire.CompactionRequest;
import dev.attune.facades.etcd.wire.CompactionResponse;
import dev.attune.facades.etcd.wire.DeleteRangeRequest;
import dev.attune.facades.etcd.wire.DeleteRangeResponse;
import dev.attune.facades.etcd.wire.PutRequest;
import dev.attune.facades.etcd.wire.PutResponse;
import dev.attune.facades.etcd.wire.RangeRequest;
import dev.attune.facades.etcd.wire.RangeResponse;
import dev.attune.facades.etcd.wire.TxnRequest;
import dev.attune.facades.etcd.wire.TxnResponse;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandCheck;
import dev.attune.store.CommandResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The service {@code KV}. */
final class KvCalls {
    private final KeyService keys;

    KvCalls(KeyService keys) {
        this.keys = keys;
    }

    List<EtcdCall<?, ?>> all() {
        return List.of(
                new EtcdCall<>(
                        "KV/Range", "kv/range", Permission.READ_KEYS, RangeRequest.getDefaultInstance(), this::range),
                new EtcdCall<>("KV/Put", "kv/put", Permission.WRITE_KEYS, PutRequest.getDefaultInstance(), this::put),
                new EtcdCall<>(
                        "KV/DeleteRange",
                        "kv/deleterange",
                        Permission.WRITE_KEYS,
                        DeleteRangeRequest.getDefaultInstance(),
                        this::delete),
                new EtcdCall<>("KV/Txn", "kv/txn", Permission.READ_KEYS, TxnRequest.getDefaultInstance(), this::txn),
                new EtcdCall<>(
                        "KV/Compact",
                        "kv/compaction",
                        Permission.ADMIN,
                        CompactionRequest.getDefaultInstance(),
                        this::compact));
    }

    private CompletableFuture<RangeResponse> range(Principal caller, RangeRequest request) {
        ReadLevel level = request.getSerializable() ? ReadLevel.STALE : ReadLevel.LINEARIZABLE;
        return keys.read(caller, RequestMapper.range(request), level)
                .thenApply(done -> ResponseMapper.range(done.revision(), result(done, OperationResult.Range.class)));
    }

    private CompletableFuture<PutResponse> put(Principal caller, PutRequest request) {
        return keys.write(caller, null, RequestMapper.put(request))
                .thenApply(done -> ResponseMapper.put(done.revision(), result(done, OperationResult.Put.class)));
    }

    private CompletableFuture<DeleteRangeResponse> delete(Principal caller, DeleteRangeRequest request) {
        return keys.write(caller, null, RequestMapper.delete(request))
                .thenApply(done -> ResponseMapper.delete(done.revision(), result(done, OperationResult.Delete.class)));
    }

    private CompletableFuture<TxnResponse> txn(Principal caller, TxnRequest request) {
        Operation.Txn txn = RequestMapper.txn(request);
        CompletableFuture<CommandResult> ran = CommandCheck.readsOnly(txn)
                ? keys.read(caller, txn, isSerializable(request) ? ReadLevel.STALE : ReadLevel.LINEARIZABLE)
                : keys.write(caller, null, txn);
        return ran.thenApply(done -> ResponseMapper.txn(done.revision(), result(done, OperationResult.Txn.class)));
    }

    /** Returns whether the transaction has operations, and all of them allow a stale read. */
    private static boolean isSerializable(TxnRequest txn) {
        return txn.getSuccessCount() + txn.getFailureCount() > 0
                && Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .allMatch(each -> each.getRequestRange().getSerializable());
    }

    private CompletableFuture<CompactionResponse> compact(Principal caller, CompactionRequest request) {
        return keys.compact(caller, request.getRevision())
                .thenApply(done -> CompactionResponse.newBuilder()
                        .setHeader(ResponseMapper.header(done.revision()))
                        .build());
    }

    /** The result of an operation of this kind. */
    static <R extends OperationResult> R result(CommandResult done, Class<R> kind) {
        OperationResult result = done.result();
        if (kind.isInstance(result)) return kind.cast(result);
        throw new AttuneException(ErrorCode.INTERNAL, "The store gave something else.");
    }
}

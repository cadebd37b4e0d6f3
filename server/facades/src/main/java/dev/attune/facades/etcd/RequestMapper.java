package dev.attune.facades.etcd;

import com.google.protobuf.ByteString;
import dev.attune.facades.etcd.wire.DeleteRangeRequest;
import dev.attune.facades.etcd.wire.PutRequest;
import dev.attune.facades.etcd.wire.RangeRequest;
import dev.attune.facades.etcd.wire.RequestOp;
import dev.attune.facades.etcd.wire.TxnRequest;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.List;

/** Converts etcd's requests to store operations. */
final class RequestMapper {
    private RequestMapper() {}

    static KeyRange keys(ByteString key, ByteString end) {
        if (key.isEmpty()) throw invalid("key is not provided");
        return new KeyRange(bytes(key), bytes(end));
    }

    static Operation.Range range(RangeRequest request) {
        return new Operation.Range(
                keys(request.getKey(), request.getRangeEnd()),
                Math.max(0, request.getLimit()),
                Math.max(0, request.getRevision()),
                new Operation.Sort(
                        pick(Operation.Sort.Target.values(), request.getSortTargetValue(), "sort option"),
                        pick(Operation.Sort.Order.values(), request.getSortOrderValue(), "sort option")),
                request.getCountOnly()
                        ? Operation.View.COUNT_ONLY
                        : request.getKeysOnly() ? Operation.View.KEYS_ONLY : Operation.View.FULL,
                new Operation.Filter(
                        request.getMinModRevision(),
                        request.getMaxModRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision()));
    }

    static Operation.Put put(PutRequest request) {
        if (request.getKey().isEmpty()) throw invalid("key is not provided");
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) throw invalid("value is provided");
        if (request.getIgnoreLease() && request.getLease() != 0) throw invalid("lease is provided");
        return new Operation.Put(
                bytes(request.getKey()),
                bytes(request.getValue()),
                request.getLease(),
                request.getPrevKv(),
                request.getIgnoreValue(),
                request.getIgnoreLease());
    }

    static Operation.Delete delete(DeleteRangeRequest request) {
        return new Operation.Delete(keys(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    static Operation.Txn txn(TxnRequest request) {
        List<Compare> compares = new ArrayList<>(request.getCompareCount());
        for (dev.attune.facades.etcd.wire.Compare each : request.getCompareList()) compares.add(compare(each));
        return new Operation.Txn(compares, operations(request.getSuccessList()), operations(request.getFailureList()));
    }

    private static List<Operation> operations(List<RequestOp> request) {
        List<Operation> operations = new ArrayList<>(request.size());
        for (RequestOp each : request)
            operations.add(
                    switch (each.getRequestCase()) {
                        case REQUEST_RANGE -> range(each.getRequestRange());
                        case REQUEST_PUT -> put(each.getRequestPut());
                        case REQUEST_DELETE_RANGE -> delete(each.getRequestDeleteRange());
                        case REQUEST_TXN -> txn(each.getRequestTxn());
                        case REQUEST_NOT_SET -> throw invalid("key not found");
                    });
        return operations;
    }

    private static Compare compare(dev.attune.facades.etcd.wire.Compare request) {
        Compare.Target target = pick(Compare.Target.values(), request.getTargetValue(), "compare target");
        long number = switch (target) {
            case VERSION -> request.getVersion();
            case CREATE_REVISION -> request.getCreateRevision();
            case MOD_REVISION -> request.getModRevision();
            case LEASE -> request.getLease();
            case VALUE -> 0;
        };
        return new Compare(
                keys(request.getKey(), request.getRangeEnd()),
                target,
                pick(Compare.Relation.values(), request.getResultValue(), "compare result"),
                number,
                bytes(request.getValue()));
    }

    /** Returns the constant whose ordinal is the protobuf number. Both enums must have the same order. */
    private static <E> E pick(E[] constants, int number, String what) {
        if (number < 0 || number >= constants.length) throw invalid("invalid " + what);
        return constants[number];
    }

    static Bytes bytes(ByteString string) {
        return Bytes.wrap(string.toByteArray());
    }

    static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }
}

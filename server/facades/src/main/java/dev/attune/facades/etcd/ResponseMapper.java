package dev.attune.facades.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.attune.facades.etcd.wire.DeleteRangeResponse;
import dev.attune.facades.etcd.wire.Event;
import dev.attune.facades.etcd.wire.KeyValue;
import dev.attune.facades.etcd.wire.PutResponse;
import dev.attune.facades.etcd.wire.RangeResponse;
import dev.attune.facades.etcd.wire.ResponseHeader;
import dev.attune.facades.etcd.wire.ResponseOp;
import dev.attune.facades.etcd.wire.TxnResponse;
import dev.attune.facades.etcd.wire.WatchResponse;
import dev.attune.model.Bytes;
import dev.attune.model.kv.OperationResult;
import dev.attune.store.WatchEvents;

/** Converts store results to etcd's responses. */
final class ResponseMapper {
    /** The cluster id, member id and term. Clients need these numbers, but only compare them with each other. */
    static final long FIXED_ID = 1;

    private ResponseMapper() {}

    static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(FIXED_ID)
                .setMemberId(FIXED_ID)
                .setRevision(revision)
                .setRaftTerm(FIXED_ID)
                .build();
    }

    static RangeResponse range(long revision, OperationResult.Range result) {
        RangeResponse.Builder answer = RangeResponse.newBuilder()
                .setHeader(header(revision))
                .setMore(result.more())
                .setCount(result.count());
        for (dev.attune.model.kv.KeyValue each : result.keyValues()) answer.addKvs(keyValue(each));
        return answer.build();
    }

    static PutResponse put(long revision, OperationResult.Put result) {
        PutResponse.Builder answer = PutResponse.newBuilder().setHeader(header(revision));
        dev.attune.model.kv.KeyValue previous = result.previous();
        if (previous != null) answer.setPrevKv(keyValue(previous));
        return answer.build();
    }

    static DeleteRangeResponse delete(long revision, OperationResult.Delete result) {
        DeleteRangeResponse.Builder answer =
                DeleteRangeResponse.newBuilder().setHeader(header(revision)).setDeleted(result.deleted());
        for (dev.attune.model.kv.KeyValue each : result.previous()) answer.addPrevKvs(keyValue(each));
        return answer.build();
    }

    static TxnResponse txn(long revision, OperationResult.Txn result) {
        TxnResponse.Builder answer =
                TxnResponse.newBuilder().setHeader(header(revision)).setSucceeded(result.succeeded());
        for (OperationResult each : result.results()) answer.addResponses(operation(revision, each));
        return answer.build();
    }

    private static ResponseOp operation(long revision, OperationResult result) {
        ResponseOp.Builder answer = ResponseOp.newBuilder();
        return result.match(new OperationResult.Cases<ResponseOp.Builder>() {
                    @Override
                    public ResponseOp.Builder range(OperationResult.Range range) {
                        return answer.setResponseRange(ResponseMapper.range(revision, range));
                    }

                    @Override
                    public ResponseOp.Builder put(OperationResult.Put put) {
                        return answer.setResponsePut(ResponseMapper.put(revision, put));
                    }

                    @Override
                    public ResponseOp.Builder delete(OperationResult.Delete delete) {
                        return answer.setResponseDeleteRange(ResponseMapper.delete(revision, delete));
                    }

                    @Override
                    public ResponseOp.Builder txn(OperationResult.Txn txn) {
                        return answer.setResponseTxn(ResponseMapper.txn(revision, txn));
                    }
                })
                .build();
    }

    static WatchResponse events(long watchId, WatchEvents events) {
        WatchResponse.Builder answer = WatchResponse.newBuilder()
                .setHeader(header(events.revision()))
                .setWatchId(watchId)
                .setFragment(!events.last());
        for (dev.attune.model.kv.Event each : events.events()) {
            Event.Builder event = Event.newBuilder()
                    .setType(each.isDelete() ? Event.EventType.DELETE : Event.EventType.PUT)
                    .setKv(keyValue(each.keyValue()));
            dev.attune.model.kv.KeyValue previous = each.previous();
            if (previous != null) event.setPrevKv(keyValue(previous));
            answer.addEvents(event);
        }
        return answer.build();
    }

    static KeyValue keyValue(dev.attune.model.kv.KeyValue keyValue) {
        return KeyValue.newBuilder()
                .setKey(string(keyValue.key()))
                .setValue(string(keyValue.value()))
                .setCreateRevision(keyValue.createRevision())
                .setModRevision(keyValue.modRevision())
                .setVersion(keyValue.version())
                .setLease(keyValue.leaseId())
                .build();
    }

    /** Wraps the bytes without copying, because neither side modifies the array. */
    static ByteString string(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
    }
}

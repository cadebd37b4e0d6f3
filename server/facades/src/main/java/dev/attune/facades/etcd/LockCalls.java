package dev.attune.facades.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.etcd.wire.CampaignRequest;
import dev.attune.facades.etcd.wire.CampaignResponse;
import dev.attune.facades.etcd.wire.HeaderResponse;
import dev.attune.facades.etcd.wire.LeaderKey;
import dev.attune.facades.etcd.wire.LeaderRequest;
import dev.attune.facades.etcd.wire.LeaderResponse;
import dev.attune.facades.etcd.wire.LockRequest;
import dev.attune.facades.etcd.wire.LockResponse;
import dev.attune.facades.etcd.wire.ProclaimRequest;
import dev.attune.facades.etcd.wire.ResignRequest;
import dev.attune.facades.etcd.wire.UnlockRequest;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** The services {@code Lock} and {@code Election}. They share one implementation: the leader is the lock holder. */
final class LockCalls {
    private static final String LOCK = "v3lockpb.Lock/";
    private static final String ELECTION = "v3electionpb.Election/";
    private static final long DEFAULT_LEASE_MILLIS = 60_000;

    private final KeyService keys;

    LockCalls(KeyService keys) {
        this.keys = keys;
    }

    List<EtcdCall<?, ?>> all() {
        return List.of(
                new EtcdCall<>(
                        LOCK + "Unlock",
                        "lock/unlock",
                        Permission.WRITE_KEYS,
                        UnlockRequest.getDefaultInstance(),
                        this::unlock),
                new EtcdCall<>(
                        ELECTION + "Proclaim",
                        "election/proclaim",
                        Permission.WRITE_KEYS,
                        ProclaimRequest.getDefaultInstance(),
                        this::proclaim),
                new EtcdCall<>(
                        ELECTION + "Leader",
                        "election/leader",
                        Permission.READ_KEYS,
                        LeaderRequest.getDefaultInstance(),
                        this::findLeader),
                new EtcdCall<>(
                        ELECTION + "Resign",
                        "election/resign",
                        Permission.WRITE_KEYS,
                        ResignRequest.getDefaultInstance(),
                        this::resign));
    }

    List<EtcdStream> streams(MemoryPool requests) {
        return List.of(
                new EtcdStream(
                        LOCK + "Lock",
                        "lock/lock",
                        Permission.WRITE_KEYS,
                        LockRequest.getDefaultInstance(),
                        EtcdStream.Kind.WAITING,
                        call -> new Waiting<>(call, LockRequest.parser(), this::lock)),
                new EtcdStream(
                        ELECTION + "Campaign",
                        "election/campaign",
                        Permission.WRITE_KEYS,
                        CampaignRequest.getDefaultInstance(),
                        EtcdStream.Kind.WAITING,
                        call -> new Waiting<>(call, CampaignRequest.parser(), this::campaign)),
                new EtcdStream(
                        ELECTION + "Observe",
                        "election/observe",
                        Permission.READ_KEYS,
                        LeaderRequest.getDefaultInstance(),
                        EtcdStream.Kind.ENDLESS,
                        call -> new ObserveStream(call, keys, requests)));
    }

    /** Handles a request that waits in a lock queue. */
    private interface Wait<Q extends Message> {
        CompletableFuture<MessageLite> answer(ServerCall call, Q request, Waiting<Q> waiting);
    }

    /** A call that waits without a timeout. A client that disconnects before the response leaves the queue. */
    private static final class Waiting<Q extends Message> implements GrpcMethod.Inbound {
        private final ServerCall call;
        private final Parser<Q> parser;
        private final Wait<Q> wait;
        private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
        private volatile boolean answered;
        private boolean received;

        Waiting(ServerCall call, Parser<Q> parser, Wait<Q> wait) {
            this.call = call;
            this.parser = parser;
            this.wait = wait;
        }

        @Override
        public void message(byte[] bytes) {
            if (received) throw RequestMapper.invalid("several requests on one stream (expected: 1)");
            received = true;
            wait.answer(call, GrpcMethod.parse(parser, bytes), this).whenComplete((answer, failure) -> {
                answered = true;
                if (failure != null) {
                    call.fail(failure);
                    return;
                }
                call.send(answer);
                call.finish();
            });
        }

        @Override
        public void complete() {}

        @Override
        public void over() {
            if (!answered) abandoned.complete(null);
        }
    }

    /** A position in the queue of a lock or an election. */
    private record Position(Bytes key, long revision, long lease) {}

    private CompletableFuture<MessageLite> lock(ServerCall call, LockRequest request, Waiting<?> waiting) {
        Bytes name = RequestMapper.bytes(request.getName());
        return acquire(call.principal(), name, request.getLease(), Bytes.EMPTY, waiting)
                .thenApply(held -> LockResponse.newBuilder()
                        .setHeader(ResponseMapper.header(held.revision))
                        .setKey(ResponseMapper.string(held.key))
                        .build());
    }

    private CompletableFuture<MessageLite> campaign(ServerCall call, CampaignRequest request, Waiting<?> waiting) {
        Bytes name = RequestMapper.bytes(request.getName());
        Bytes value = RequestMapper.bytes(request.getValue());
        // The callback must not capture the request: its value is not counted during the wait.
        return acquire(call.principal(), name, request.getLease(), value, waiting)
                .thenApply(held -> CampaignResponse.newBuilder()
                        .setHeader(ResponseMapper.header(held.revision))
                        .setLeader(LeaderKey.newBuilder()
                                .setName(ResponseMapper.string(name))
                                .setKey(ResponseMapper.string(held.key))
                                .setRev(held.revision)
                                .setLease(held.lease))
                        .build());
    }

    /** Waits until the caller is first in the queue. As in etcd, a caller without a lease gets a new one. */
    private CompletableFuture<Position> acquire(
            Principal caller, Bytes name, long given, Bytes value, Waiting<?> waiting) {
        LockQueue queue = new LockQueue(keys, caller, name);
        long lease = given != 0 ? given : ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        Bytes key = queue.keyFor(lease);
        CompletableFuture<Long> joined = given != 0
                ? queue.join(lease, value)
                : keys.grantLease(caller, lease, DEFAULT_LEASE_MILLIS).thenCompose(granted -> queue.join(lease, value));
        waiting.abandoned.thenRun(() -> {
            queue.leave();
            joined.whenComplete((revision, failure) -> delete(caller, key));
        });
        return joined.thenCompose(revision -> queue.await(revision)
                .thenCompose(first -> keys.read(
                        caller,
                        Operation.Range.of(KeyRange.key(key)).withView(Operation.View.COUNT_ONLY),
                        ReadLevel.STALE))
                .thenApply(own -> {
                    if (KvCalls.result(own, OperationResult.Range.class).count() == 0)
                        throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "mutex: session is expired");
                    return new Position(key, revision, lease);
                }));
    }

    private CompletableFuture<HeaderResponse> unlock(Principal caller, UnlockRequest request) {
        return delete(caller, RequestMapper.bytes(request.getKey()));
    }

    private CompletableFuture<HeaderResponse> resign(Principal caller, ResignRequest request) {
        Operation delete =
                Operation.Delete.of(RequestMapper.bytes(request.getLeader().getKey()));
        return writeIfLeader(caller, request.getLeader(), delete).thenApply(LockCalls::headed);
    }

    /** Runs the write unless the leader's key has been deleted since its campaign. */
    private CompletableFuture<CommandResult> writeIfLeader(Principal caller, LeaderKey leader, Operation write) {
        if (leader.getKey().isEmpty())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "\"leader\" field must be provided");
        Compare leads = Compare.number(
                RequestMapper.bytes(leader.getKey()),
                Compare.Target.CREATE_REVISION,
                Compare.Relation.EQUAL,
                leader.getRev());
        return keys.write(caller, null, new Operation.Txn(List.of(leads), List.of(write), List.of()));
    }

    private CompletableFuture<HeaderResponse> delete(Principal caller, Bytes key) {
        return keys.write(caller, null, Operation.Delete.of(key)).thenApply(LockCalls::headed);
    }

    private static HeaderResponse headed(CommandResult done) {
        return HeaderResponse.newBuilder()
                .setHeader(ResponseMapper.header(done.revision()))
                .build();
    }

    /** Updates the leader's value. Fails if the caller is no longer the leader. */
    private CompletableFuture<HeaderResponse> proclaim(Principal caller, ProclaimRequest request) {
        LeaderKey leader = request.getLeader();
        Bytes key = RequestMapper.bytes(leader.getKey());
        Operation put =
                Operation.Put.of(key, RequestMapper.bytes(request.getValue())).withLease(leader.getLease());
        return writeIfLeader(caller, leader, put).thenApply(done -> {
            if (!KvCalls.result(done, OperationResult.Txn.class).succeeded())
                throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "election: not leader");
            return headed(done);
        });
    }

    private CompletableFuture<LeaderResponse> findLeader(Principal caller, LeaderRequest request) {
        LockQueue queue = new LockQueue(keys, caller, RequestMapper.bytes(request.getName()));
        return queue.first().thenApply(done -> {
            LeaderResponse response = leader(done);
            if (!response.hasKv()) throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "election: no leader");
            return response;
        });
    }

    /** Returns the leader response, which has no key if there is no leader. */
    static LeaderResponse leader(CommandResult done) {
        LeaderResponse.Builder response = LeaderResponse.newBuilder().setHeader(ResponseMapper.header(done.revision()));
        KvCalls.result(done, OperationResult.Range.class).keyValues().stream()
                .findFirst()
                .ifPresent(found -> response.setKv(ResponseMapper.keyValue(found)));
        return response.build();
    }
}

package dev.attune.facades.etcd;

import dev.attune.facades.etcd.wire.LeaderRequest;
import dev.attune.facades.etcd.wire.LeaderResponse;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.http.memory.MemoryPool;
import dev.attune.services.base.keys.KeyService;
import dev.attune.store.CommandResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Streams the leader of an election: the current one, and each change of the leader or its value. */
final class ObserveStream implements GrpcMethod.Inbound {
    private static final int CALL_BYTES = 4 << 10;
    private static final long NAME_COPIES = 3;

    private final ServerCall call;
    private final KeyService keys;
    private final MemoryPool requests;
    private volatile @Nullable LockQueue queue;
    private final AtomicReference<@Nullable Runnable> paused = new AtomicReference<>();

    ObserveStream(ServerCall call, KeyService keys, MemoryPool requests) {
        this.call = call;
        this.keys = keys;
        this.requests = requests;
    }

    @Override
    public void message(byte[] bytes) {
        if (queue != null) throw RequestMapper.invalid("several requests on one stream (expected: 1)");
        LeaderRequest request = GrpcMethod.parse(LeaderRequest.parser(), bytes);
        LockQueue found = new LockQueue(keys, call.principal(), RequestMapper.bytes(request.getName()));
        queue = found;
        call.onRoom(this::resume);
        // The read continues if the client cancels the call.
        report(found, 0, requests.during(CALL_BYTES + NAME_COPIES * bytes.length, found::first));
    }

    /** @param reportedRevision the revision of the last response */
    private void readLeader(LockQueue at, long reportedRevision) {
        report(at, reportedRevision, at.first());
    }

    private void report(LockQueue at, long reportedRevision, CompletableFuture<CommandResult> read) {
        read.thenAccept(done -> {
                    LeaderResponse leader = LockCalls.leader(done);
                    long changed = leader.getKv().getModRevision();
                    if (leader.hasKv() && changed != reportedRevision) {
                        // A slow client gets the newest leader when it has caught up.
                        if (!call.hasRoom()) {
                            paused.set(() -> readLeader(at, reportedRevision));
                            resume();
                            return;
                        }
                        call.send(leader);
                    }
                    at.change(done.revision() + 1).whenComplete((next, failure) -> {
                        if (failure != null) call.fail(failure);
                        else if (!at.hasLeft()) readLeader(at, changed);
                    });
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) call.fail(failure);
                });
    }

    private void resume() {
        Runnable next = call.hasRoom() ? paused.getAndSet(null) : null;
        if (next != null) next.run();
    }

    @Override
    public void complete() {}

    @Override
    public void over() {
        paused.set(null);
        LockQueue at = queue;
        if (at != null) at.leave();
    }
}

package dev.attune.facades.etcd;

import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.node.facade.Services;
import java.util.concurrent.atomic.AtomicInteger;

/** Ends a stream with {@code no leader} when this node has none, so that the client moves to another node. */
final class LeaderGuard implements GrpcMethod.Inbound {
    private static final long CHECK_MILLIS = 1_000;
    // An ordinary election must not end the stream.
    private static final int MISSES_MAX = 3;

    private final Services.LocalNode host;
    private final GrpcMethod.Inbound stream;
    private final long timer;
    private boolean started;

    private LeaderGuard(Services.LocalNode host, ServerCall call, GrpcMethod.Inbound stream) {
        this.host = host;
        this.stream = stream;
        AtomicInteger misses = new AtomicInteger();
        this.timer = host.vertx().setPeriodic(CHECK_MILLIS, tick -> {
            if (host.ready().getAsBoolean()) misses.set(0);
            else if (misses.incrementAndGet() == MISSES_MAX) call.fail(noLeader());
        });
    }

    /** Returns the stream, guarded if the client requires a leader. As in etcd, other streams stay open. */
    static GrpcMethod.Inbound guardIfRequested(Services.LocalNode host, ServerCall call, GrpcMethod.Inbound stream) {
        return "true".equals(call.header("hasleader")) ? new LeaderGuard(host, call, stream) : stream;
    }

    static AttuneException noLeader() {
        return new AttuneException(ErrorCode.UNAVAILABLE, "No leader is known.");
    }

    @Override
    public void message(byte[] bytes) {
        if (!started && !host.ready().getAsBoolean()) throw noLeader();
        started = true;
        stream.message(bytes);
    }

    @Override
    public void complete() {
        stream.complete();
    }

    @Override
    public void over() {
        host.vertx().cancelTimer(timer);
        stream.over();
    }
}

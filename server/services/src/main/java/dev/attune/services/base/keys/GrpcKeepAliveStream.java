package dev.attune.services.base.keys;

import com.google.protobuf.MessageLite;
import dev.attune.http.Problems;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A gRPC stream that renews leases. It handles one request at a time, which keeps the responses in order and limits the
 * work in progress.
 */
public final class GrpcKeepAliveStream implements GrpcMethod.Inbound {
    private static final int WAITING_MAX = 1_000;
    private static final int WAITING_BYTES = 32;

    private final ServerCall call;
    private final KeyService keys;
    private final ToLongFunction<byte[]> lease;
    private final Answer answer;
    private final ArrayDeque<Long> waiting = new ArrayDeque<>();
    private final Reservation held;
    private boolean busy;
    private boolean complete;

    /** Builds the response to the client. */
    @FunctionalInterface
    public interface Answer {
        /**
         * @param ttlMillis the remaining time to live of the lease; 0 if it has expired
         */
        CompletableFuture<? extends MessageLite> of(long lease, long ttlMillis);
    }

    /**
     * @param lease extracts the lease id from a request message
     */
    public GrpcKeepAliveStream(ServerCall call, KeyService keys, ToLongFunction<byte[]> lease, Answer answer) {
        this.call = call;
        this.keys = keys;
        this.held = keys.memory().requests().reservation();
        this.lease = lease;
        this.answer = answer;
    }

    /** Returns a handler for {@code exceptionally} that gives {@code result} if the lease has expired or never existed. */
    public static <T> Function<Throwable, T> ifLeaseGone(T result) {
        return Problems.recover(_ -> result, ErrorCode.LEASE_NOT_FOUND, ErrorCode.NOT_FOUND);
    }

    @Override
    public synchronized void message(byte[] bytes) {
        if (waiting.size() >= WAITING_MAX)
            throw new AttuneException(ErrorCode.OVERLOADED, "questions waiting: more than " + WAITING_MAX);
        held.require((long) waiting.size() * WAITING_BYTES);
        waiting.add(lease.applyAsLong(bytes));
        next();
    }

    @Override
    public synchronized void complete() {
        complete = true;
        next();
    }

    @Override
    public synchronized void over() {
        waiting.clear();
        held.close();
    }

    private void next() {
        if (busy) return;
        Long id = waiting.poll();
        if (id == null) {
            held.resize(0);
            if (complete) call.finish();
            return;
        }
        busy = true;
        keys.keepAlive(call.principal(), id)
                // An expired lease gets a response with a TTL of 0, not an error.
                .exceptionally(ifLeaseGone(0L))
                .thenCompose(ttlMillis -> answer.of(id, ttlMillis))
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        call.fail(failure);
                        return;
                    }
                    call.send(response);
                    continueWithNext();
                });
    }

    private synchronized void continueWithNext() {
        busy = false;
        next();
    }
}

package dev.attune.http.grpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.attune.access.Principal;
import dev.attune.http.Origins;
import dev.attune.http.Problems;
import dev.attune.http.RequestIdHeader;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.http.memory.StalledClientMonitor;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.RequestId;
import dev.attune.model.session.SessionProtocol;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.buffer.BufferInternal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The response side of one gRPC call. Thread-safe; the messages of one thread keep their order. */
public final class GrpcCall implements ServerCall {
    /** {@link #hasRoom} returns false while this much is queued for the client. */
    static final long WAITING_BYTES_MAX = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);
    private static final int PREFIX_LENGTH = 5;
    private static final int CALL_BYTES = 4 << 10;

    private final HttpServerRequest raw;
    private final Principal principal;
    private final Function<Throwable, Map<String, String>> failures;
    private final Runnable flush;
    private final MemoryPool memory;
    private final Reservation requestMemory;
    private final AtomicLong waiting = new AtomicLong();
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicBoolean sentRecently = new AtomicBoolean();
    private final StalledClientMonitor stalls;
    private volatile Runnable onRoom = () -> {};
    private volatile CompletableFuture<?> work = CompletableFuture.completedFuture(null);
    // One instance, so that the call waits in the pool only once.
    private final Runnable wake = this::resume;

    /** @param flush called when a message is the only one queued, so that it can be flushed immediately */
    GrpcCall(
            HttpServerRequest raw,
            Principal principal,
            Function<Throwable, Map<String, String>> failures,
            Runnable flush,
            MemoryPool memory,
            Reservation requestMemory) {
        this.requestMemory = requestMemory;
        this.memory = memory;
        this.flush = flush;
        this.raw = raw;
        this.stalls = StalledClientMonitor.forResponse(memory, raw, waiting::get);
        this.principal = principal;
        this.failures = failures;
    }

    @Override
    public Principal principal() {
        return principal;
    }

    /** Returns the connection, which other calls may share. */
    public HttpConnection connection() {
        return raw.connection();
    }

    /** Returns the scheme, host and port that the client addressed. */
    public String origin() {
        return Origins.find(raw);
    }

    @Override
    public @Nullable String header(String name) {
        return raw.getHeader(name);
    }

    /** Returns the id that makes a retry of this call idempotent, or null. */
    public @Nullable RequestId requestId() {
        return RequestIdHeader.parse(raw.getHeader(RequestIdHeader.NAME));
    }

    @Override
    public void send(MessageLite message) {
        if (over.get()) return;
        int size = message.getSerializedSize();
        if (size > SessionProtocol.SERVER_MESSAGE_BYTES_MAX) {
            fail(new AttuneException(ErrorCode.TOO_LARGE, "answer: " + size + " bytes; read it in parts with a limit"));
            return;
        }
        byte[] framed = new byte[PREFIX_LENGTH + size];
        for (int i = 0; i < 4; i++) framed[1 + i] = (byte) (size >>> (24 - 8 * i));
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(framed, PREFIX_LENGTH, size);
            message.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runnable release = stalls.hold(framed);
        if (release == null) {
            fail(memory.refusal());
            return;
        }
        boolean alone = waiting.getAndAdd(framed.length) == 0;
        sentRecently.set(true);
        Future<Void> written;
        try {
            written = raw.response().write(BufferInternal.buffer(Unpooled.wrappedBuffer(framed)));
        } catch (IllegalStateException ended) {
            release.run();
            throw ended;
        }
        written.onComplete(done -> {
            release.run();
            stalls.recordProgress();
            long left = waiting.addAndGet(-framed.length);
            if (left < WAITING_BYTES_MAX / 2) resume();
        });
        if (alone) flush.run();
        stalls.start();
    }

    /**
     * Counts more memory for the current message, or fails with {@code OVERLOADED}. Call this on the event loop. The memory is released when a
     * stream has handled the message, or when the work of a unary call has ended.
     */
    public void reserve(long bytes) {
        requestMemory.require(requestMemory.bytes() + bytes);
    }

    /** Estimates the memory of this call and its headers. The connection stops counting them when the client cancels. */
    long estimateOwnBytes() {
        long bytes = CALL_BYTES + HeapSizes.estimate(String.valueOf(raw.uri()));
        for (Map.Entry<String, String> each : raw.headers())
            bytes += HeapSizes.estimate(each.getKey()) + HeapSizes.estimate(each.getValue());
        return bytes;
    }

    /** Keeps the request counted until its work has ended, even if the client cancels the call. */
    void holdMemoryUntil(CompletableFuture<?> pending) {
        work = pending;
    }

    /** Returns whether anything was sent since the previous call of this method. */
    boolean takeSentFlag() {
        return sentRecently.getAndSet(false);
    }

    @Override
    public boolean hasRoom() {
        return waiting.get() < WAITING_BYTES_MAX;
    }

    @Override
    public boolean hasRoom(long bytes) {
        long queued = waiting.get();
        return queued < WAITING_BYTES_MAX && memory.mayQueue(queued, bytes, wake);
    }

    /** Fails the call if a response of this size is large and responses have used up their pool. */
    void refuseUnlessRoom(int bytes) {
        if (!memory.maySend(bytes)) fail(memory.refusal());
    }

    @Override
    public void onRoom(Runnable listener) {
        onRoom = listener;
    }

    @Override
    public void finish() {
        end(GrpcStatus.ok());
    }

    @Override
    public void fail(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        if (!(cause instanceof AttuneException known) || known.code() == ErrorCode.INTERNAL)
            LOG.error("event=grpc-call-failed path={}", raw.path(), cause);
        end(failures.apply(cause));
    }

    /** Handles a disconnect or a cancellation by the client. */
    void abandoned() {
        over.set(true);
        memory.cancelWait(wake);
        work.whenComplete((done, failure) -> requestMemory.close());
    }

    boolean isOver() {
        return over.get();
    }

    private void end(Map<String, String> trailers) {
        if (over.compareAndSet(false, true)) end(raw, trailers);
    }

    /** Ends a call. If nothing was sent yet, the response has only trailers. */
    static void end(HttpServerRequest raw, Map<String, String> trailers) {
        HttpServerResponse response = raw.response();
        if (response.ended() || response.closed()) return;
        if (response.headWritten()) {
            trailers.forEach(response::putTrailer);
        } else {
            open(response);
            trailers.forEach(response::putHeader);
        }
        response.end().onComplete(done -> {
            // Stops the client from sending more.
            if (!raw.isEnded()) response.reset(0).onFailure(gone -> {});
        });
    }

    static void open(HttpServerResponse response) {
        response.setStatusCode(200).putHeader("content-type", "application/grpc");
        response.putHeader("grpc-accept-encoding", "identity");
    }

    private void resume() {
        onRoom.run();
    }
}

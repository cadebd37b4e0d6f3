package dev.attune.http.grpc;

import dev.attune.access.Principal;
import dev.attune.http.HttpTimeouts;
import dev.attune.http.LiveStreams;
import dev.attune.http.StreamingProtocol;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves gRPC on a shared port: the HTTP/2 requests with a gRPC content type. */
public final class GrpcEndpoint implements StreamingProtocol {
    private static final String CONTENT_TYPE = "application/grpc";
    private static final long REQUEST_MILLIS_MAX = 30_000;
    private static final int WRITES_GATHERED_MAX = 256;
    // A message, its parsed form and the command that is made of it.
    private static final int MESSAGE_WEIGHT = 4;

    private final Vertx vertx;
    private final LiveStreams streams;
    private final long heartbeatMillis;
    private final int messageBytesMax;
    private final Function<Throwable, Map<String, String>> failures;
    private final Map<String, GrpcMethod> methods = new HashMap<>();

    /**
     * @param timeouts supplies the heartbeat interval of idle streams
     * @param messageBytesMax the size limit of a client's message
     * @param failures converts a failure to trailers
     */
    public GrpcEndpoint(
            Vertx vertx,
            LiveStreams streams,
            HttpTimeouts timeouts,
            int messageBytesMax,
            Function<Throwable, Map<String, String>> failures,
            Collection<GrpcMethod> methods) {
        this.vertx = vertx;
        this.streams = streams;
        this.heartbeatMillis = timeouts.heartbeat().toMillis();
        this.messageBytesMax = messageBytesMax;
        this.failures = failures;
        for (GrpcMethod each : methods)
            if (this.methods.putIfAbsent(each.path(), each) != null)
                throw new IllegalArgumentException("method: " + each.path() + " twice");
    }

    @Override
    public boolean takes(@Nullable String contentType) {
        return contentType != null && (contentType.equals(CONTENT_TYPE) || contentType.equals(CONTENT_TYPE + "+proto"));
    }

    @Override
    public Set<String> calls() {
        return Set.copyOf(methods.keySet());
    }

    @Override
    public void refuse(HttpServerRequest raw, Throwable failure) {
        GrpcCall.end(raw, failures.apply(failure));
    }

    @Override
    public void handle(HttpServerRequest raw, Principal caller) {
        GrpcMethod method = methods.get(String.valueOf(raw.path()));
        if (raw.version() != HttpVersion.HTTP_2 || !raw.method().name().equals("POST")) {
            refuse(raw, new AttuneException(ErrorCode.INVALID_ARGUMENT, "gRPC needs POST over HTTP/2"));
            return;
        }
        if (method == null) {
            GrpcCall.end(raw, GrpcStatus.unimplemented("no such method"));
            return;
        }
        String encoding = raw.getHeader("grpc-encoding");
        if (encoding != null && !encoding.equals("identity")) {
            GrpcCall.end(raw, GrpcStatus.unimplemented("messages must not be compressed"));
            return;
        }
        caller.require(method.permission());
        ChannelHandlerContext gathered = gatherWrites(raw.connection());
        // A streamed message has no trailers to wait for. Unflushed, it would wait for all other streams of the loop.
        Runnable flush = method.streams() ? gathered::flush : () -> {};
        new Exchange(raw, method, caller, flush).start();
    }

    /**
     * Consolidates flushes. Otherwise the headers, message and trailers of a response are separate packets, and each
     * wakes the client.
     */
    private static ChannelHandlerContext gatherWrites(HttpConnection connection) {
        ChannelPipeline pipeline = ((ConnectionBase) connection).channel().pipeline();
        if (pipeline.get(FlushConsolidationHandler.class) == null)
            pipeline.addFirst(new FlushConsolidationHandler(WRITES_GATHERED_MAX, true));
        return pipeline.context(FlushConsolidationHandler.class);
    }

    /** One call in progress. Used only on its connection's event loop. */
    private final class Exchange {
        private final HttpServerRequest raw;
        private final GrpcMethod method;
        private final GrpcCall call;
        private final Reservation held = streams.memory().requests().reservation();
        private final MessageReader reader = new MessageReader(messageBytesMax, this::reserve);
        private final AtomicBoolean over = new AtomicBoolean();
        private final GrpcMethod.Inbound inbound;
        private Runnable release = () -> {};

        Exchange(HttpServerRequest raw, GrpcMethod method, Principal caller, Runnable flush) {
            this.raw = raw;
            this.method = method;
            this.call =
                    new GrpcCall(raw, caller, failures, flush, streams.memory().responses(), held);
            this.inbound = method.start().apply(call);
        }

        void start() {
            GrpcCall.open(raw.response());
            raw.response().closeHandler(gone -> over());
            raw.response().endHandler(done -> over());
            raw.response().exceptionHandler(gone -> over());
            raw.exceptionHandler(gone -> over());
            release = method.streams() ? startHeartbeat() : startRequestTimeout();
            raw.handler(this::bytes);
            raw.endHandler(end -> guarded(this::halfClosed));
            raw.resume();
        }

        /** Starts the timeout for receiving the request, so that a slow client cannot hold the call forever. */
        private Runnable startRequestTimeout() {
            long timer = vertx.setTimer(
                    REQUEST_MILLIS_MAX,
                    late -> call.fail(new AttuneException(ErrorCode.DEADLINE_EXCEEDED, "the message did not arrive")));
            return () -> vertx.cancelTimer(timer);
        }

        /**
         * Pings the connection of a stream, and closes it if no response comes. Pings do not pass through proxies, so
         * an idle stream also gets a message.
         */
        private Runnable startHeartbeat() {
            HttpConnection connection = raw.connection();
            AtomicBoolean answered = new AtomicBoolean(true);
            long timer = vertx.setPeriodic(heartbeatMillis, tick -> {
                if (!call.takeSentFlag()) inbound.onIdle();
                if (!answered.getAndSet(false)) connection.close();
                else connection.ping(Buffer.buffer(new byte[8])).onSuccess(pong -> answered.set(true));
            });
            Runnable forget = streams.add(
                    call.principal(),
                    () -> call.fail(new AttuneException(
                            ErrorCode.UNAUTHENTICATED, "The token of this stream was revoked or has expired.")));
            return () -> {
                vertx.cancelTimer(timer);
                forget.run();
            };
        }

        private void bytes(Buffer part) {
            guarded(() -> reader.read(part.getBytes(), message -> {
                inbound.message(message);
                if (method.streams()) held.resize(0);
            }));
        }

        private void reserve(int bytes) {
            if (!held.tryResize((long) bytes * MESSAGE_WEIGHT))
                throw streams.memory().requests().refusal();
        }

        private void halfClosed() {
            if (!method.streams()) release.run();
            if (!reader.isWhole()) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "message: cut off");
            inbound.complete();
        }

        private void guarded(Runnable step) {
            if (call.isOver()) return;
            try {
                step.run();
            } catch (RuntimeException e) {
                // A bad message must fail only its own call.
                call.fail(e);
            }
        }

        private void over() {
            if (!over.compareAndSet(false, true)) return;
            call.abandoned();
            release.run();
            inbound.over();
        }
    }
}

package dev.attune.http;

import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.http.WebSocketInternal;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.net.impl.VertxHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Counts a connection and its open requests, which retain their headers, against the memory budget. Used on the connection's event loop. */
final class ConnectionMeter extends Http2ConnectionAdapter {
    private static final AttributeKey<ConnectionMeter> KEY = AttributeKey.valueOf(ConnectionMeter.class, "meter");
    private static final int CONNECTION_BYTES = 12 << 10;
    private static final int REQUEST_BYTES = 2 << 10;
    private static final int TLS_BYTES = 5 << 10;
    private static final int WEB_SOCKET_BYTES = 7 << 10;
    private static final short STATUS_TRY_LATER = 1013;
    // A refused socket is not counted, so it cannot wait long for the client to confirm the close.
    private static final long CLOSE_MILLIS = 100;
    private static final int HTTP2_STREAM_BYTES = 5 << 10;
    // Part of the cost of the connection, so that other clients' streams cannot block an ordinary request.
    private static final int INCLUDED_BYTES = 8 << 10;
    private static final int FIELD_BYTES = 144;
    private static final int FIELDS_MAX = 200;
    private static final int ONLY_STREAM = 0;

    private final Reservation connection;
    private final Reservation requests;
    private final PipelineMeter pipelined;
    // With HTTP/1, each request replaces the previous one.
    private final Map<Integer, Long> bytesByStream = new HashMap<>();
    // Work retains its request after the client has gone. These futures do not fail.
    private final Map<Integer, CompletableFuture<?>> workByStream = new HashMap<>();
    private final Executor loop;
    private long requestBytes;
    private int protocolBytes;
    // 0 unless the connection uses HTTP/2.
    private int streamBytes;

    private ConnectionMeter(MemoryBudget memory, Channel channel) {
        loop = channel.eventLoop();
        pipelined = new PipelineMeter(channel, memory.requests());
        protocolBytes = channel.pipeline().get(SslHandler.class) != null ? TLS_BYTES : 0;
        connection = memory.connections().reservation();
        requests = memory.subscriptions().reservation();
    }

    /** Returns the response to a request with too many header fields and frees them, or returns null. */
    static @Nullable Reply checkFieldCount(HttpServerRequest raw) {
        long fields = StreamSupport.stream(raw.headers().spliterator(), false).count();
        if (fields <= FIELDS_MAX) return null;
        raw.headers().clear();
        return Problems.reply(
                431,
                ErrorCode.TOO_LARGE,
                "headers: " + fields + " (expected: <= " + FIELDS_MAX + ")",
                "Send fewer headers.");
    }

    /** Counts a request, or passes the reason to {@code refuse} and returns false. A connection that does not fit is then closed. */
    static boolean admit(HttpServerRequest raw, MemoryBudget memory, Consumer<AttuneException> refuse) {
        Channel channel = ((ConnectionBase) raw.connection()).channel();
        ConnectionMeter meter = find(channel, memory);
        Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
        if (raw.version() != HttpVersion.HTTP_2) meter.pipelined.startRequest();
        if (http2 != null && meter.streamBytes == 0) {
            meter.streamBytes = HTTP2_STREAM_BYTES;
            http2.connection().addListener(meter);
        }
        try {
            meter.count(http2 == null ? ONLY_STREAM : (int) raw.streamId(), raw.uri(), raw.headers());
            return true;
        } catch (AttuneException e) {
            refuse.accept(e);
            if (meter.connection.bytes() == 0) raw.connection().shutdown(1, TimeUnit.SECONDS);
            return false;
        }
    }

    /** Counts a WebSocket, or closes it with the reason and returns false. */
    static boolean admit(ServerWebSocket socket, MultiMap headers, MemoryBudget memory) {
        Channel channel = ((WebSocketInternal) socket).channelHandlerContext().channel();
        ConnectionMeter meter = find(channel, memory);
        meter.protocolBytes += WEB_SOCKET_BYTES;
        try {
            meter.count(ONLY_STREAM, socket.uri(), headers);
            return true;
        } catch (AttuneException e) {
            socket.close(STATUS_TRY_LATER, e.getMessage());
            // From the head of the pipeline, because its handlers would wait for the client.
            ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first != null) channel.eventLoop().schedule(() -> first.close(), CLOSE_MILLIS, TimeUnit.MILLISECONDS);
            return false;
        }
    }

    /** Keeps an admitted request and its connection counted until {@code work} completes, even if the client cancels it. */
    static void holdUntil(HttpServerRequest raw, CompletableFuture<?> work) {
        if (work.isDone()) return;
        ConnectionMeter meter =
                ((ConnectionBase) raw.connection()).channel().attr(KEY).get();
        int stream = meter.streamBytes == 0 ? ONLY_STREAM : (int) raw.streamId();
        if (meter.bytesByStream.containsKey(stream))
            meter.workByStream.put(stream, work.handle((done, failure) -> true));
    }

    private static ConnectionMeter find(Channel channel, MemoryBudget memory) {
        ConnectionMeter known = channel.attr(KEY).get();
        if (known != null) return known;
        ConnectionMeter meter = new ConnectionMeter(memory, channel);
        ChannelHandlerContext http1 = channel.pipeline().context(VertxHandler.class);
        if (http1 != null) channel.pipeline().addBefore(http1.name(), null, meter.pipelined);
        channel.attr(KEY).set(meter);
        channel.closeFuture().addListener(closed -> meter.closeAfterWork());
        return meter;
    }

    private void closeAfterWork() {
        CompletableFuture.allOf(workByStream.values().toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    connection.close();
                    requests.close();
                });
    }

    private void count(int stream, @Nullable String uri, MultiMap headers) {
        connection.require((long) CONNECTION_BYTES + protocolBytes + streamBytes);
        long bytes = (long) REQUEST_BYTES + streamBytes;
        if (uri != null)
            bytes += HeapSizes.estimate(uri)
                    + FIELD_BYTES * uri.chars().filter(each -> each == '&').count();
        for (Map.Entry<String, String> each : headers)
            bytes += FIELD_BYTES + each.getKey().length() + each.getValue().length();
        resize(requestBytes - bytesByStream.getOrDefault(stream, 0L) + bytes);
        bytesByStream.put(stream, bytes);
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        releaseAfterWork(stream.id());
    }

    private void releaseAfterWork(int stream) {
        CompletableFuture<?> work = workByStream.get(stream);
        if (work != null && !work.isDone()) {
            work.thenRunAsync(() -> releaseAfterWork(stream), loop);
            return;
        }
        workByStream.remove(stream);
        Long bytes = bytesByStream.remove(stream);
        if (bytes != null) resize(requestBytes - bytes);
    }

    private void resize(long bytes) {
        requests.require(Math.max(0, bytes - INCLUDED_BYTES - streamBytes));
        requestBytes = bytes;
    }
}

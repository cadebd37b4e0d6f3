package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.http.memory.SlicedWriter;
import dev.attune.http.memory.StalledClientMonitor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Writes responses to the connection. Called on the request's event loop. */
final class ReplyWriter {
    /**
     * How long the body of a refused request is discarded, so that the response arrives before the connection closes.
     */
    private static final long LINGER_MILLIS = 1_000;
    // The JDK's client reads no response before it has sent its whole body, and hangs if the stream is reset meanwhile.
    private static final long STREAM_LINGER_MILLIS = 30_000;

    private static final List<Header> ALWAYS = List.of(
            Header.of("X-Content-Type-Options", "nosniff"),
            Header.of("Cache-Control", "no-store"),
            Header.of("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'"));

    /** A header that is encoded only once. */
    private record Header(CharSequence name, CharSequence value) {
        static Header of(String name, String value) {
            return new Header(HttpHeaders.createOptimized(name), HttpHeaders.createOptimized(value));
        }
    }

    private final Vertx vertx;
    private final LiveStreams streams;
    private final Duration heartbeat;

    ReplyWriter(Vertx vertx, LiveStreams streams, Duration heartbeat) {
        this.vertx = vertx;
        this.streams = streams;
        this.heartbeat = heartbeat;
    }

    /** Sends an error response, and discards the rest of the request body. */
    void refuse(HttpServerRequest raw, Reply reply) {
        if (raw.isEnded() || raw.response().ended()) {
            send(raw, Principal.ANONYMOUS, reply);
            return;
        }
        raw.handler(unheard -> {});
        raw.endHandler(end -> {});
        raw.resume();
        boolean more = !raw.isEnded();
        boolean shared = raw.version() == HttpVersion.HTTP_2;
        if (more && !shared) raw.response().putHeader("Connection", "close");
        send(raw, Principal.ANONYMOUS, reply);
        if (!more) return;
        // Other requests share an HTTP/2 connection, so only this stream is reset.
        long timer = vertx.setTimer(shared ? STREAM_LINGER_MILLIS : LINGER_MILLIS, late -> {
            if (!shared) raw.connection().close();
            else if (!raw.isEnded()) raw.response().reset(0).onFailure(gone -> {});
        });
        if (shared) raw.endHandler(end -> vertx.cancelTimer(timer)).exceptionHandler(gone -> vertx.cancelTimer(timer));
    }

    /** Aborts a response that has started. That is the only way left to show that it is incomplete. */
    void abandon(HttpServerRequest raw) {
        if (raw.version() == HttpVersion.HTTP_2) raw.response().reset();
        else raw.connection().close();
    }

    /** Completes when the body, if the reply has one, is no longer needed. */
    Future<Void> send(HttpServerRequest raw, Principal principal, Reply reply) {
        HttpServerResponse response = raw.response();
        if (response.ended() || response.closed()) return Future.succeededFuture();
        response.setStatusCode(reply.status());
        for (Header each : ALWAYS) response.putHeader(each.name, each.value);
        for (Map.Entry<String, String> each : reply.headers())
            if (each.getKey().equals(ApiHeader.WARNING.fieldName()))
                response.headers().add(each.getKey(), each.getValue());
            else response.putHeader(each.getKey(), each.getValue());
        var download = reply.download();
        var events = reply.events();
        if (raw.method().equals(HttpMethod.HEAD)) {
            if (download == null && events == null)
                response.putHeader(
                        "Content-Length", Integer.toString(reply.body().size()));
            response.end().onFailure(gone -> {});
        } else if (download != null) {
            if (raw.version() != HttpVersion.HTTP_2) response.setChunked(true);
            return ResponseStream.start(raw, download, streams, principal);
        } else if (events != null) {
            if (raw.version() != HttpVersion.HTTP_2) response.setChunked(true);
            events.accept(open(raw, principal));
        } else {
            byte[] body = reply.body().unsafeArray();
            if (body.length <= SlicedWriter.SLICE_BYTES) return response.end(Buffer.buffer(body));
            response.putHeader("Content-Length", Integer.toString(body.length));
            return writeInSlices(raw, body);
        }
        return Future.succeededFuture();
    }

    private Future<Void> writeInSlices(HttpServerRequest raw, byte[] body) {
        HttpServerResponse response = raw.response();
        AtomicLong queued = new AtomicLong(body.length);
        StalledClientMonitor stalls =
                StalledClientMonitor.forResponse(streams.memory().responses(), raw, queued::get);
        stalls.start();
        return SlicedWriter.write(body, stalls, (slice, last) -> last ? response.end(slice) : response.write(slice))
                .onComplete(done -> queued.set(0));
    }

    /** Opens a stream that stays open while it is idle. */
    private SseStream open(HttpServerRequest raw, Principal principal) {
        HttpServerResponse response = raw.response();
        // Proxies that buffer would keep events back until their buffer is full.
        response.putHeader("X-Accel-Buffering", "no");
        SseStream stream = new SseStream(raw, streams.memory().responses(), vertx.getOrCreateContext());
        Runnable forget = streams.add(principal, stream::close);
        CompletableFuture<Void> ended = new CompletableFuture<>();
        stream.onEnd(() -> {
            forget.run();
            ended.complete(null);
        });
        response.closeHandler(gone -> stream.gone());
        if ("application/json".equals(response.headers().get("Content-Type"))) {
            // Clients parse every chunk as a document, so a JSON stream can have no heartbeat.
            IdleTimeouts.suspendUntil(raw.connection(), ended);
            response.writeHead();
        } else {
            long timer = vertx.setPeriodic(heartbeat.toMillis(), tick -> stream.heartbeat());
            ended.thenRun(() -> vertx.cancelTimer(timer));
            stream.heartbeat();
        }
        return stream;
    }
}

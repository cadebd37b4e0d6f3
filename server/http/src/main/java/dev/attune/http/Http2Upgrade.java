package dev.attune.http;

import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Delays the response to a request that upgrades its connection to HTTP/2, until the client has switched too. A large
 * response directly after the 101 is allowed, but curl fails on it, and the JDK's client, which upgrades by default,
 * may never see its end.
 */
final class Http2Upgrade {
    private static final int UPGRADED_STREAM = 1;
    // Without a limit, a client could delay its stream until long after its permissions were checked.
    private static final long WAIT_SECONDS_MAX = 5;

    private Http2Upgrade() {}

    /**
     * Delays the response until the client's first SETTINGS frame arrives or times out. Called on the request's event
     * loop.
     */
    static <T> CompletableFuture<T> whenDone(HttpServerRequest raw, CompletableFuture<T> answer) {
        if (raw.version() != HttpVersion.HTTP_2 || raw.streamId() != UPGRADED_STREAM) return answer;
        Http2ConnectionHandler http2 =
                ((ConnectionBase) raw.connection()).channel().pipeline().get(Http2ConnectionHandler.class);
        if (http2 == null || http2.decoder().prefaceReceived()) return answer;
        CompletableFuture<Void> done = new CompletableFuture<>();
        raw.connection().remoteSettingsHandler(settings -> done.complete(null));
        return done.completeOnTimeout(null, WAIT_SECONDS_MAX, TimeUnit.SECONDS).thenCompose(now -> answer);
    }
}

package dev.attune.http;

import dev.attune.model.ErrorCode;
import dev.attune.model.tls.TlsIdentity;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The HTTP library's options for sizes, timeouts and TLS. */
final class ListenerOptions {
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int URL_BYTES_MAX = 8 << 10;
    private static final int WEB_SOCKET_MESSAGE_BYTES_MAX = Route.BODY_BYTES_CAP + (64 << 10);
    private static final int STREAMS_MAX = 200;
    // The default of HTTP/2. The library's own lets each client send 16 MiB that no memory pool has admitted.
    private static final int WINDOW_BYTES = 65_535;

    // Clients often cancel calls, and one connection carries many watches. A flood sends thousands per second.
    private static final int RESETS_MAX = 5_000;
    private static final int RESETS_SECONDS = 10;

    private ListenerOptions() {}

    static HttpServerOptions of(HttpOptions options, RouteTable table) throws IOException {
        HttpServerOptions server = new HttpServerOptions()
                .setHost(options.host())
                .setPort(options.port())
                .setTcpNoDelay(true)
                // Detects a lost client whose idle timeout is suspended.
                .setTcpKeepAlive(true)
                .setIdleTimeout((int) options.timeouts().idle().toMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setMaxInitialLineLength(URL_BYTES_MAX)
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxWebSocketFrameSize(WEB_SOCKET_MESSAGE_BYTES_MAX)
                .setMaxWebSocketMessageSize(WEB_SOCKET_MESSAGE_BYTES_MAX)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setCompressionSupported(false)
                .setDecompressionSupported(false)
                .setHttp2ConnectionWindowSize(-1)
                .setHttp2RstFloodMaxRstFramePerWindow(RESETS_MAX)
                .setHttp2RstFloodWindowDuration(RESETS_SECONDS)
                .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS);
        table.webSockets().forEach(each -> each.subprotocols().forEach(server::addWebSocketSubProtocol));
        server.getInitialSettings()
                .setInitialWindowSize(WINDOW_BYTES)
                .setMaxConcurrentStreams(STREAMS_MAX)
                .setMaxHeaderListSize(HEADER_BYTES_MAX);
        if (options.tls().isEmpty()) return server;
        return server.setSsl(true)
                // On the event loops, a burst of handshakes would delay the heartbeats of connected clients until they
                // reconnect too.
                .setSslEngineOptions(new JdkSSLEngineOptions().setUseWorkerThread(true))
                .setUseAlpn(true)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3", "TLSv1.2"))
                .setSslHandshakeTimeout(10)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS)
                .setKeyCertOptions(readKeys(options.tls().get()));
    }

    /** Returns the response to a request that the decoder has refused for its size; null for another cause. */
    static @Nullable Reply explainLimit(@Nullable Throwable cause) {
        if (cause instanceof TooLongHttpLineException)
            return Problems.reply(
                    414,
                    ErrorCode.TOO_LARGE,
                    "URL: too long (expected: <= " + URL_BYTES_MAX
                            + " bytes, including a message, in which a Chinese character takes 9)",
                    "Shorten the message or the query.");
        if (cause instanceof TooLongHttpHeaderException)
            return Problems.reply(
                    431,
                    ErrorCode.TOO_LARGE,
                    "headers: too large (expected: <= " + HEADER_BYTES_MAX + " bytes)",
                    "Send fewer headers.");
        return null;
    }

    static KeyCertOptions readKeys(HttpOptions.Tls tls) throws IOException {
        TlsIdentity identity = TlsIdentity.parse(
                tls.certificate().toString(),
                Files.readAllBytes(tls.certificate()),
                tls.key().toString(),
                Files.readAllBytes(tls.key()));
        return KeyCertOptions.wrap(identity.createKeyManagers());
    }
}

package dev.attune.http;

import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What the HTTP library is told about sizes, times and TLS. */
final class ListenerOptions {
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int URL_BYTES_MAX = 8 << 10;
    private static final int WEB_SOCKET_MESSAGE_BYTES_MAX = Route.BODY_BYTES_CAP + (64 << 10);
    private static final int STREAMS_MAX = 200;

    // Programs cancel calls all the time, and a connection carries the watches of many. A flood sends thousands a
    // second.
    private static final int RESETS_MAX = 5_000;
    private static final int RESETS_SECONDS = 10;

    private ListenerOptions() {}

    static HttpServerOptions of(HttpOptions options, RouteTable table) {
        HttpServerOptions server = new HttpServerOptions()
                .setHost(options.host())
                .setPort(options.port())
                .setTcpNoDelay(true)
                // Detects a lost client whose idle timeout is suspended.
                .setTcpKeepAlive(true)
                .setIdleTimeout((int) options.pace().idle().toMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setMaxInitialLineLength(URL_BYTES_MAX)
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxWebSocketFrameSize(WEB_SOCKET_MESSAGE_BYTES_MAX)
                .setMaxWebSocketMessageSize(WEB_SOCKET_MESSAGE_BYTES_MAX)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setCompressionSupported(false)
                .setDecompressionSupported(false)
                .setHttp2RstFloodMaxRstFramePerWindow(RESETS_MAX)
                .setHttp2RstFloodWindowDuration(RESETS_SECONDS)
                .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS);
        table.webSockets().forEach(each -> each.subprotocols().forEach(server::addWebSocketSubProtocol));
        server.getInitialSettings().setMaxConcurrentStreams(STREAMS_MAX).setMaxHeaderListSize(HEADER_BYTES_MAX);
        options.tls().ifPresent(tls -> server.setSsl(true)
                .setUseAlpn(true)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3", "TLSv1.2"))
                .setSslHandshakeTimeout(10)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS)
                .setKeyCertOptions(keys(tls)));
        return server;
    }

    static PemKeyCertOptions keys(HttpOptions.Tls tls) {
        return new PemKeyCertOptions()
                .addCertPath(tls.certificate().toString())
                .addKeyPath(tls.key().toString());
    }
}

package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.harness.rest.RestClient;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The listener itself, with routes made up for it, over real sockets. */
final class HttpListenerTest {
    private final Vertx vertx = Vertx.vertx();
    private final RouteTable table = new RouteTable();
    private final Authorizer authorizer = token -> CompletableFuture.supplyAsync(() -> token.map(
                    word -> new Principal(word, Optional.of(Role.parse(word)), word))
            .orElse(Principal.ANONYMOUS));
    private final HttpListener listener = new HttpListener(vertx, table, authorizer, new LiveStreams());

    @AfterEach
    void stop() {
        listener.shutdown(Duration.ZERO).orTimeout(1, TimeUnit.MINUTES).join();
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    private static HttpResponse<String> get(int port, String path) throws Exception {
        return RestClient.ofPort(port).withHttp2().get(path);
    }

    @Test
    @DisplayName("a failure after the handler's future has completed is answered too: no request hangs")
    void replyThatCannotBeSent_isAnsweredWithAProblem() throws Exception {
        table.add(Route.getAsync(
                "/late",
                Permission.PUBLIC,
                "late",
                request -> CompletableFuture.supplyAsync(() -> Reply.empty(204).header("X-Broken", "a\0b"))));
        table.add(Route.getAsync(
                "/now",
                Permission.PUBLIC,
                "now",
                request -> Reply.empty(204).header("X-Broken", "a\0b").now()));
        table.add(Route.getAsync(
                "/stream",
                Permission.PUBLIC,
                "stream",
                request -> CompletableFuture.supplyAsync(() -> Reply.events(stream -> {
                    throw new IllegalStateException("a stream's bug");
                }))));
        int port = listener.listen(HttpOptions.loopback(0)).join();

        assertThatThrownBy(() -> get(port, "/stream"))
                .isInstanceOf(java.io.IOException.class)
                .isNotInstanceOf(java.net.http.HttpTimeoutException.class);
        assertThat(get(port, "/late").statusCode()).isEqualTo(500);
        assertThat(get(port, "/now").statusCode()).isEqualTo(500);
    }

    @Test
    @DisplayName("one address without a credential gets no further connections; with one it does")
    void unprovenConnectionsOfOneAddress_areBounded() throws Exception {
        table.add(Route.getAsync(
                "/open", Permission.PUBLIC, "open", request -> Reply.empty(204).now()));
        int port = listener.listen(HttpOptions.loopback(0).withUnauthenticatedPerAddressMax(3))
                .join();
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                assertThat(ask(sockets.get(i), "")).startsWith("HTTP/1.1 204");
            }
            try (Socket further = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(ask(further, "")).isEmpty();
            }

            assertThat(ask(sockets.get(0), "Authorization: Bearer reader\r\n")).startsWith("HTTP/1.1 204");
            try (Socket further = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(ask(further, "")).startsWith("HTTP/1.1 204");
            }
            // The one above is gone, so there is room again.
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                try (Socket again = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    return ask(again, "").startsWith("HTTP/1.1 204");
                }
            });
        } finally {
            for (Socket each : sockets) each.close();
        }
    }

    @Test
    void refusedConnection_takesNoRoomOfItsAddressWhileItCloses() {
        ConnectionLimiter limiter = new ConnectionLimiter(10, 1);
        assertThat(limiter.opened(new ConnectionLimiter.Peer("a", 1))).isTrue();
        assertThat(limiter.opened(new ConnectionLimiter.Peer("a", 2))).isFalse();

        limiter.markAuthenticated(new ConnectionLimiter.Peer("a", 1));
        assertThat(limiter.opened(new ConnectionLimiter.Peer("a", 3))).isTrue();

        limiter.closed(new ConnectionLimiter.Peer("a", 2));
        assertThat(limiter.opened(new ConnectionLimiter.Peer("a", 4))).isFalse();
    }

    @Test
    void trustedProxy_reportsTheClientsAddress_andHasNoLimitOfItsOwn() throws Exception {
        table.add(Route.getAsync(
                "/open",
                Permission.PUBLIC,
                "open",
                request -> Reply.empty(204).header("Client", request.address()).now()));
        int port = listener.listen(HttpOptions.loopback(0)
                        .withUnauthenticatedPerAddressMax(1)
                        .withProxies(TrustedProxies.parse(List.of("127.0.0.0/8"))))
                .join();

        try (Socket first = new Socket(InetAddress.getLoopbackAddress(), port);
                Socket second = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(ask(first, "")).contains("Client: 127.0.0.1");
            assertThat(ask(second, "X-Forwarded-For: 192.0.2.1\r\nX-Forwarded-For: 192.0.2.2\r\n"))
                    .contains("Client: 192.0.2.2");
        }
    }

    /** The beginning of the answer; empty when the connection was closed instead. */
    private static String ask(Socket socket, String header) {
        try {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET /open HTTP/1.1\r\nHost: x\r\n" + header + "\r\n").getBytes(StandardCharsets.US_ASCII));
            byte[] answer = new byte[4096];
            int length = socket.getInputStream().read(answer);
            return length < 0 ? "" : new String(answer, 0, length, StandardCharsets.US_ASCII);
        } catch (java.io.IOException reset) {
            return "";
        }
    }

    @Test
    void webSocketWithoutTheSubprotocol_isRefusedAndWithItIsAnswered() {
        table.webSocket(new RouteTable.WebSocketRoute(
                "/socket", Permission.READ, "socket", List.of("attune.v1"), (socket, principal) -> {}));
        int port = listener.listen(HttpOptions.loopback(0)).join();
        URI uri = URI.create("ws://127.0.0.1:" + port + "/socket");

        WebSocket spoken = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .header("Authorization", "Bearer reader")
                .subprotocols("attune.v2", "attune.v1")
                .buildAsync(uri, new WebSocket.Listener() {})
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
        assertThat(spoken.getSubprotocol()).isEqualTo("attune.v1");
        spoken.abort();
        assertThatThrownBy(() -> HttpClient.newHttpClient()
                        .newWebSocketBuilder()
                        .header("Authorization", "Bearer reader")
                        .buildAsync(uri, new WebSocket.Listener() {})
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join())
                .isInstanceOf(CompletionException.class);
    }
}

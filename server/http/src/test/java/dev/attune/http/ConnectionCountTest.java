package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Permission;
import dev.attune.harness.node.ServerCertificate;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** However a connection ends, its place is free again. */
@Tag("full")
final class ConnectionCountTest {
    private static final int PLACES = 4;
    private static final String UPGRADE = """
            GET /socket HTTP/1.1
            Host: x
            Connection: Upgrade
            Upgrade: websocket
            Sec-WebSocket-Version: 13
            Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==
            """;
    private static final String PROTOCOL = "Sec-WebSocket-Protocol: attune.v1\n";

    private final RunningListener running = new RunningListener();

    @BeforeEach
    void routes() {
        running.table.add(Route.getAsync(
                "/open", Permission.PUBLIC, "open", request -> Reply.empty(204).now()));
        running.table.webSocket(new RouteTable.WebSocketRoute(
                "/socket", Permission.READ, "socket", List.of("attune.v1"), (socket, principal) -> {}));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private interface Visit {
        void happen() throws Exception;
    }

    private void repeated(Visit visit) throws Exception {
        for (int i = 0; i < 3 * PLACES; i++) {
            awaitPlace();
            visit.happen();
        }
        awaitPlace();
    }

    /** The end of the visit before may still be on its way. */
    private void awaitPlace() {
        await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1)).until(() -> {
            try (RunningListener.Wire wire = running.connect()) {
                wire.send("GET /open HTTP/1.1\nHost: x\n\n");
                return wire.head().startsWith("HTTP/1.1 204");
            } catch (IOException closed) {
                return false;
            }
        });
    }

    @Test
    void webSockets_giveTheirPlaceBack() throws Exception {
        running.listen(HttpOptions.loopback(0).withConnectionsMax(PLACES));

        repeated(() -> {
            try (RunningListener.Wire wire = running.connect()) {
                wire.send(UPGRADE + PROTOCOL + "Authorization: Bearer reader\n\n");
                assertThat(wire.head()).startsWith("HTTP/1.1 101");
            }
        });
    }

    @Test
    void webSocketAboveTheMemoryPool_isClosedAlthoughTheClientDoesNotConfirm() throws Exception {
        running.budgetBytes.set(50_000);
        running.listen(HttpOptions.loopback(0));
        String request = UPGRADE + PROTOCOL + "Authorization: Bearer reader\n\n";
        try (RunningListener.Wire first = running.connect();
                RunningListener.Wire second = running.connect()) {
            first.send(request);
            await().until(() -> running.streams.memory().connections().used() == 19 << 10);

            second.send(request);

            assertThat(second.rest()).contains("memory for connections");
        }
    }

    @Test
    void webSocketsThatAreReset_giveTheirPlaceBack() throws Exception {
        running.listen(HttpOptions.loopback(0).withConnectionsMax(PLACES));

        repeated(() -> {
            RunningListener.Wire wire = running.connect();
            wire.send(UPGRADE + PROTOCOL + "Authorization: Bearer reader\n\n");
            assertThat(wire.head()).startsWith("HTTP/1.1 101");
            wire.reset();
        });
    }

    @Test
    void refusedUpgrades_giveTheirPlaceBack() throws Exception {
        running.listen(HttpOptions.loopback(0).withConnectionsMax(PLACES));

        repeated(() -> {
            try (RunningListener.Wire wire = running.connect()) {
                wire.send(UPGRADE + "Authorization: Bearer reader\n\n");
                assertThat(wire.head()).startsWith("HTTP/1.1 400");
            }
            try (RunningListener.Wire wire = running.connect()) {
                wire.send(UPGRADE + PROTOCOL + "\n");
                assertThat(wire.head()).startsWith("HTTP/1.1 401");
            }
        });
    }

    @Test
    void http2_givesItsPlaceBack() throws Exception {
        int port = running.listen(HttpOptions.loopback(0).withConnectionsMax(PLACES));

        repeated(() -> {
            HttpClient client = running.vertx.createHttpClient(new HttpClientOptions()
                    .setProtocolVersion(HttpVersion.HTTP_2)
                    .setHttp2ClearTextUpgrade(false));
            int status = client.request(HttpMethod.GET, port, "127.0.0.1", "/open")
                    .compose(request -> request.send().map(answer -> answer.statusCode()))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);
            assertThat(status).isEqualTo(204);
            client.close();
        });
    }

    @Test
    void failedTlsHandshakes_giveTheirPlaceBack(@TempDir Path directory) throws Exception {
        ServerCertificate certificate = ServerCertificate.issue(directory, "api", "dns:localhost");
        running.listenWithTls(HttpOptions.loopback(0).withConnectionsMax(PLACES), certificate);

        for (int i = 0; i < 3 * PLACES; i++)
            try (RunningListener.Wire wire = running.connect()) {
                wire.send("GET /open HTTP/1.1\nHost: x\n\n");
                wire.rest();
            }

        assertThat(running.getWithTls("/open", certificate)).isEqualTo(204);
    }
}

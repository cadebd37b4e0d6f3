package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Permission;
import dev.attune.harness.node.ServerCertificate;
import dev.attune.http.RunningListener.Wire;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Request bodies, their parsing, responses and event streams stay within their pools of the memory budget. */
@Tag("full")
class RequestMemoryTest {
    private static final int LARGE = 100_000;
    private static final String PUT = "PUT /body HTTP/1.1\nHost: h\nContent-Length: ";

    private final RunningListener running = new RunningListener();
    private final MemoryBudget memory = running.streams.memory();
    private final List<CompletableFuture<Reply>> handling = new CopyOnWriteArrayList<>();
    private final CompletableFuture<SseStream> stream = new CompletableFuture<>();
    private final CompletableFuture<WeakReference<byte[]>> streamBody = new CompletableFuture<>();
    private final Bytes content = Bytes.utf8("x".repeat(300_000) + "end");

    RequestMemoryTest() {
        running.budgetBytes.set(2_000_000);
        running.table.add(Route.putAsync("/body", Permission.PUBLIC, "body", request -> {
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            if (request.body().size() < LARGE) return Reply.empty(204).now();
            handling.add(reply);
            return reply;
        }));
        running.table.add(Route.getAsync(
                "/large",
                Permission.PUBLIC,
                "large",
                request -> Reply.bytes(200, "text/plain", content).now()));
        running.table.add(Route.getAsync(
                "/events",
                Permission.PUBLIC,
                "events",
                request -> Reply.events(stream::complete).now()));
        running.table.add(Route.getAsync(
                "/export",
                Permission.PUBLIC,
                "export",
                request -> Reply.download("text/plain", out -> out.write('x')).now()));
        running.table.add(Route.getAsync("/reserved", Permission.PUBLIC, "reserved", request -> {
            request.responseMemory().require(content.size());
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            handling.add(reply);
            return reply;
        }));

        running.table.add(Route.postAsync("/watch", Permission.PUBLIC, "watch", request -> {
            streamBody.complete(new WeakReference<>(request.body().unsafeArray()));
            return Reply.jsonLines(opened -> opened.onClose(request::abandon)).now();
        }));
        running.listen(HttpOptions.loopback(0));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void openStream_doesNotRetainItsRequestBody() throws IOException {
        try (Wire wire = running.connect()) {
            wire.send("POST /watch HTTP/1.1\nHost: h\nContent-Length: " + LARGE + "\n\n" + "x".repeat(LARGE));
            assertThat(wire.head()).startsWith("HTTP/1.1 200");

            await().until(() -> {
                System.gc();
                return streamBody.join().refersTo(null);
            });
        }
    }

    @Test
    void largeBodies_areParsedInTurnAndRefusedBeyondThePoolWhileSmallOnesPass() throws IOException {
        try (Wire first = running.connect();
                Wire second = running.connect();
                Wire third = running.connect();
                Wire small = running.connect()) {
            first.send(PUT + LARGE + "\n\n" + "x".repeat(LARGE));
            await().until(() -> handling.size() == 1);
            second.send(PUT + LARGE + "\n\n" + "x".repeat(LARGE));
            await().until(() -> memory.requests().used() == 2 * LARGE);

            third.send(PUT + 2 * LARGE + "\n\n");
            small.send(PUT + "2\n\nxx");

            assertThat(third.through("}")).startsWith("HTTP/1.1 429").contains("memory for requests", "375000 bytes");
            assertThat(small.head()).startsWith("HTTP/1.1 204");
            assertThat(handling).hasSize(1);
            handling.get(0).complete(Reply.empty(204));
            await().until(() -> handling.size() == 2);
            handling.get(1).complete(Reply.empty(204));
            assertThat(second.head()).startsWith("HTTP/1.1 204");
        }
        awaitAllReleased();
    }

    @Test
    void jsonWithTooManyTokens_isRefusedWithTheLimit() {
        assertThatThrownBy(() -> Json.tree(Bytes.utf8("[" + "{},".repeat(100_000) + "{}]")))
                .hasMessageContaining("at most 200000 tokens");
    }

    @Test
    void denseJson_isCountedAtTheSizeOfItsTree() throws IOException {
        running.budgetBytes.set(1L << 30);
        String body = "[" + "{},".repeat(40_000) + "{}]";
        try (Wire wire = running.connect()) {
            wire.send(PUT + body.length() + "\n\n" + body);
            await().until(() -> handling.size() == 1);

            assertThat(memory.parsing().used()).isGreaterThanOrEqualTo(Json.estimateTreeBytes(Bytes.utf8(body)));
            handling.get(0).complete(Reply.empty(204));
        }
        awaitAllReleased();
    }

    @Test
    void abandonedUpload_releasesItsMemory() throws IOException {
        try (Wire wire = running.connect()) {
            wire.send(PUT + LARGE + "\n\nxx");
            await().until(() -> memory.requests().used() == LARGE);
        }
        awaitAllReleased();
    }

    @Test
    void largeResponse_isRefusedWhileThePoolIsFullUnlessOthersSendTheSameArray() throws IOException {
        Reservation others = memory.responses().reserve(400_000);

        assertThat(get("/large", "}")).startsWith("HTTP/1.1 429").contains("memory for responses");

        Runnable release = memory.responses().hold(content.unsafeArray());
        assertThat(get("/large", "\r\n\r\n")).startsWith("HTTP/1.1 200").containsIgnoringCase("content-length: 300003");

        release.run();

        others.close();
        awaitAllReleased();
    }

    @Test
    void reservedResponse_isRefusedBeforeTheWorkOrNotAtAll() throws IOException {
        try (Wire wire = running.connect();
                Reservation others = memory.responses().reservation()) {
            wire.send("GET /reserved HTTP/1.1\nHost: h\n\n");
            await().until(() -> handling.size() == 1);
            others.resize(memory.responses().limit());

            assertThat(get("/reserved", "}")).startsWith("HTTP/1.1 429");
            assertThat(handling).hasSize(1);
            handling.get(0).complete(Reply.bytes(200, "text/plain", content));
            assertThat(wire.head()).startsWith("HTTP/1.1 200");
        }
        awaitAllReleased();
    }

    @Test
    void eventStream_waitsForMemoryForALargeEventAndSendsSmallOnes() throws IOException {
        try (Wire wire = running.connect()) {
            wire.send("GET /events HTTP/1.1\nHost: h\n\n");
            SseStream events = stream.join();
            AtomicBoolean resumed = new AtomicBoolean();
            awaitAllReleased();
            Reservation others = memory.responses().reserve(490_000);
            await().until(() -> events.hasRoom(100));
            events.onRoom(() -> resumed.set(true));

            assertThat(events.offer("", "", "x".repeat(LARGE))).isFalse();
            others.close();

            await().untilTrue(resumed);
            assertThat(events.offer("", "", "x".repeat(LARGE))).isTrue();
        }
    }

    @Test
    void download_isRefusedWhileThePoolIsFullAndReleasesItsMemory() throws IOException {
        Reservation others = memory.responses().reserve(400_000);
        assertThat(get("/export", "}")).startsWith("HTTP/1.1 429");
        others.close();
        assertThat(get("/export", "\r\n\r\n")).startsWith("HTTP/1.1 200");
        awaitAllReleased();
    }

    @Test
    void download_retainsWhatItsHandlerReserved() throws IOException {
        CompletableFuture<Long> used = new CompletableFuture<>();
        running.table.add(Route.getAsync("/backup", Permission.PUBLIC, "backup", request -> {
            request.responseMemory().require(3 * Reply.DOWNLOAD_BYTES);
            return Reply.download(
                            "text/plain",
                            out -> used.complete(memory.responses().used()))
                    .now();
        }));
        assertThat(get("/backup", "\r\n\r\n")).startsWith("HTTP/1.1 200");
        assertThat(used.join()).isEqualTo(3 * Reply.DOWNLOAD_BYTES);
        awaitAllReleased();
    }

    @Test
    void largeEvents_areWrittenInSlicesAndKeepTheirOrder() throws Exception {
        running.budgetBytes.set(100_000_000);
        // The odd length puts the end of a piece into a surrogate pair.
        List<Object> value = List.of("\0\"é\n😀x".repeat(40_000), Map.of("after", 7), "y".repeat(32 << 10));
        try (Wire wire = running.connect()) {
            wire.send("GET /events HTTP/1.1\nHost: h\n\n");
            SseStream events = stream.join();

            assertThat(events.offerJson("1", "", 400_000, () -> value)).isTrue();
            assertThat(events.offer("2", "", "small")).isTrue();
            assertThat(events.offer("3", "", content)).isTrue();
            events.close();

            String body = wire.through("\r\n0\r\n\r\n").replaceAll("\r\n[0-9a-f]+\r\n", "");
            String rest = "\n\nid: 2\ndata: small\n\nid: 3\ndata: " + content.toUtf8() + "\n\n";
            String json = body.substring(body.indexOf("id: 1\ndata: ") + 12, body.indexOf(rest));
            assertThat(Json.read(Bytes.wrap(json.getBytes(StandardCharsets.ISO_8859_1)), Object.class))
                    .isEqualTo(value);
        }
        awaitAllReleased();
    }

    @Test
    void largeHeaders_countUntilTheClientDisconnects() throws IOException {
        try (Wire wire = running.connect()) {
            wire.send("GET /events HTTP/1.1\nHost: h\nCookie: " + "x".repeat(15_000) + "\n\n");
            wire.head();
            assertThat(memory.subscriptions().used()).isGreaterThan(8_000);
        }
        awaitAllReleased();
    }

    @Test
    void connectionsAboveTheirPool_areRefusedAndClosed() throws IOException {
        running.budgetBytes.set(35_000);
        try (Wire first = running.connect();
                Wire second = running.connect()) {
            first.send(PUT + "0\n\n");
            assertThat(first.head()).startsWith("HTTP/1.1 204");
            second.send(PUT + "0\n\n");
            assertThat(second.rest()).startsWith("HTTP/1.1 429").contains("memory for connections");
        }
        await().until(() -> memory.connections().used() == 0);
    }

    @Test
    void tlsConnection_countsItsBuffers(@TempDir Path directory) throws Exception {
        try (RunningListener secure = new RunningListener()) {
            MemoryPool connections = secure.streams.memory().connections();
            AtomicLong used = new AtomicLong();
            secure.table.add(Route.getAsync("/open", Permission.PUBLIC, "open", request -> {
                used.set(connections.used());
                return Reply.empty(204).now();
            }));
            ServerCertificate certificate = ServerCertificate.issue(directory, "api", "dns:localhost");
            secure.listenWithTls(HttpOptions.loopback(0), certificate);

            secure.getWithTls("/open", certificate);

            assertThat(used).hasValue(22 << 10);
        }
    }

    @Test
    void connectedClients_shrinkTheOtherPools() {
        running.budgetBytes.set(400 << 20);
        memory.connections().reservation().resize(200 << 20);

        assertThat(memory.responses().limit()).isEqualTo(memory.responses().idleLimit() / 2);
    }

    @Test
    void fullOfSubscriptions_aConnectionIsStillAccepted() throws IOException {
        memory.subscriptions().reservation().resize(memory.subscriptions().limit());

        assertThat(memory.subscriptions().hasRoom(LARGE)).isFalse();
        assertThat(get("/large", "\r\n\r\n")).startsWith("HTTP/1.1 200");
    }

    @Test
    void pipelinedRequests_areCounted_andCloseTheConnectionWhenTheyDoNotFit() throws IOException {
        running.budgetBytes.set(100_000_000);
        running.table.add(Route.getAsync("/never", Permission.PUBLIC, "never", request -> new CompletableFuture<>()));
        String requests = "GET /never HTTP/1.1\nHost: h\n\n".repeat(40);
        try (Wire first = running.connect();
                Wire second = running.connect();
                Reservation others = memory.requests().reservation()) {
            first.send(requests);
            await().until(() -> memory.requests().used() == 31 << 10);

            others.resize(memory.requests().limit() / 2);
            second.send(requests);

            await().until(() -> memory.requests().refused() == 1);
        }
    }

    @Test
    void pingsOfAClientThatDoesNotRead_closeItsConnection() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(new PipelineMeter(channel, memory.requests()));
        for (int i = 0; i < 1_000; i++) channel.writeInbound(new PingWebSocketFrame());
        assertThat(channel.isOpen()).isTrue();

        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        for (int i = 0; i < 1_000 && channel.isOpen(); i++) channel.writeInbound(new PingWebSocketFrame());

        assertThat(channel.isOpen()).isFalse();
        assertThat(memory.requests().used()).isZero();
    }

    @Test
    void tooManyHeaderFields_areRefused() throws IOException {
        try (Wire wire = running.connect()) {
            wire.send("GET /large HTTP/1.1\nHost: h\n" + "a: b\n".repeat(200) + "\n");
            assertThat(wire.head()).startsWith("HTTP/1.1 431");
        }
    }

    private String get(String path, String until) throws IOException {
        try (Wire wire = running.connect()) {
            wire.send("GET " + path + " HTTP/1.1\nHost: h\n\n");
            return wire.through(until);
        }
    }

    private void awaitAllReleased() {
        await().until(() -> memory.pools().stream()
                .filter(each -> !each.equals(memory.connections()))
                .allMatch(each -> each.used() == 0));
    }
}

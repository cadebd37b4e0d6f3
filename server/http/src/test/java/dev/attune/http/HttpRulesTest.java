package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Permission;
import dev.attune.model.Bytes;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What RFC 9110 and proxies expect of every path, over HTTP/1.1 as it is on the wire. */
final class HttpRulesTest {
    private static final int BODY_MAX = 1_000;

    private final RunningListener running = new RunningListener();

    @BeforeEach
    void routes() {
        running.table.add(Route.getAsync(
                "/text",
                Permission.PUBLIC,
                "get",
                request -> Reply.bytes(200, "text/plain", Bytes.utf8("hello"))
                        .header("ETag", "\"3\"")
                        .now()));
        running.table.add(Route.putAsync(
                        "/text",
                        Permission.PUBLIC,
                        "put",
                        request ->
                                Reply.bytes(200, "text/plain", request.body()).now())
                .body(BODY_MAX));
        running.table.add(Route.getAsync(
                "/events",
                Permission.PUBLIC,
                "events",
                request -> Reply.events(stream -> {}).now()));
        running.table.add(Route.getAsync(
                "/copy",
                Permission.PUBLIC,
                "copy",
                request -> Reply.download("text/plain", out -> out.write('x')).now()));
        running.table.webSocket(new RouteTable.WebSocketRoute(
                "/socket", Permission.READ, "socket", List.of("attune.v1"), (socket, principal) -> {}));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private void listen() {
        running.listen(HttpOptions.loopback(0));
    }

    private String answer(String request) throws Exception {
        try (RunningListener.Wire wire = running.connect()) {
            wire.send(request);
            return wire.rest();
        }
    }

    @Test
    void senderThatAsksBeforeItsBody_isToldToGoOn() throws Exception {
        listen();
        try (RunningListener.Wire wire = running.connect()) {
            wire.send("PUT /text HTTP/1.1\nHost: x\nContent-Length: 5\nExpect: 100-continue\n\n");

            assertThat(wire.head()).startsWith("HTTP/1.1 100");
            wire.send("again");
            assertThat(wire.head()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void senderThatAsksBeforeABodyThatIsTooLarge_isToldAtOnce() throws Exception {
        listen();

        assertThat(answer("PUT /text HTTP/1.1\nHost: x\nContent-Length: 5000\nExpect: 100-continue\n\n"))
                .startsWith("HTTP/1.1 413");
        assertThat(answer("PUT /text HTTP/1.1\nHost: x\nContent-Length: 5\nExpect: magic\nConnection: close\n\nagain"))
                .startsWith("HTTP/1.1 417");
    }

    @Test
    void head_answersAsGetWithoutABodyOrAStream() throws Exception {
        listen();
        for (String path : new String[] {"/text", "/events", "/copy"}) {
            String answer = answer("HEAD " + path + " HTTP/1.1\nHost: x\nConnection: close\n\n");
            assertThat(answer).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
            if (path.equals("/text")) assertThat(answer).containsIgnoringCase("content-length: 5\r\n");
        }
        assertThat(running.streams.count()).isZero();
    }

    @Test
    void otherMethods_areToldWhichThereAre() throws Exception {
        listen();

        assertThat(answer("DELETE /text HTTP/1.1\nHost: x\nConnection: close\n\n"))
                .startsWith("HTTP/1.1 405")
                .contains("Allow: GET, HEAD, OPTIONS, PUT\r\n");
        assertThat(answer("OPTIONS /text HTTP/1.1\nHost: x\nConnection: close\n\n"))
                .startsWith("HTTP/1.1 204")
                .contains("Allow: GET, HEAD, OPTIONS, PUT\r\n");
        assertThat(answer("OPTIONS * HTTP/1.1\nHost: x\nConnection: close\n\n")).startsWith("HTTP/1.1 204");
        assertThat(answer("OPTIONS /none HTTP/1.1\nHost: x\nConnection: close\n\n"))
                .startsWith("HTTP/1.1 404");
        assertThat(answer("GET /socket HTTP/1.1\nHost: x\nConnection: close\n\n"))
                .startsWith("HTTP/1.1 426");
    }

    @Test
    void knownAnswers_areNotSentAgain() throws Exception {
        listen();
        for (String known : new String[] {"*", "\"3\"", "W/\"3\"", "\"1\", W/\"3\"", "\"a,b\",\"3\""})
            assertThat(answer("GET /text HTTP/1.1\nHost: x\nConnection: close\nIf-None-Match: " + known + "\n\n"))
                    .as(known)
                    .startsWith("HTTP/1.1 304")
                    .contains("ETag: \"3\"")
                    .endsWith("\r\n\r\n");
        assertThat(
                        answer(
                                "GET /text HTTP/1.1\nHost: x\nConnection: close\nIf-None-Match: \"1\"\nIf-None-Match: \"3\"\n\n"))
                .startsWith("HTTP/1.1 304");
        assertThat(answer("GET /text HTTP/1.1\nHost: x\nConnection: close\nIf-None-Match: \"4\"\n\n"))
                .startsWith("HTTP/1.1 200");
        assertThat(answer("GET /text HTTP/1.1\nHost: x\nConnection: close\nIf-Match: W/\"3\"\n\n"))
                .startsWith("HTTP/1.1 412");
        assertThat(answer("GET /text HTTP/1.1\nHost: x\nConnection: close\nIf-Match: \"3\"\n\n"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void refusedBody_isNotReadOn() throws Exception {
        listen();
        for (String framing : new String[] {"Content-Length: 100000000", "Transfer-Encoding: chunked"})
            try (RunningListener.Wire wire = running.connect()) {
                wire.send("PUT /text HTTP/1.1\nHost: x\n" + framing + "\n\n");
                if (framing.startsWith("T")) wire.send("800\n" + "x".repeat(0x800) + "\n");
                assertThat(wire.head()).startsWith("HTTP/1.1 413").containsIgnoringCase("connection: close");

                await().atMost(Duration.ofMinutes(1)).until(() -> {
                    try {
                        wire.send(framing.startsWith("T") ? "3\nxxx\n" : "xxx");
                        return false;
                    } catch (SocketException closed) {
                        return true;
                    }
                });
            }
    }

    @Test
    void bodyThatDoesNotArrive_isGivenUpWithAnAnswer() throws Exception {
        running.listen(HttpOptions.loopback(0).withTimeouts(HttpTimeouts.usual().withBody(Duration.ofMillis(200))));

        assertThat(answer("PUT /text HTTP/1.1\nHost: x\nContent-Length: 5\n\nag"))
                .startsWith("HTTP/1.1 408");
    }

    @Test
    void quietStream_showsSignsOfLifeAndIsNotBuffered() throws Exception {
        running.listen(HttpOptions.loopback(0).withTimeouts(HttpTimeouts.usual().withHeartbeat(Duration.ofMillis(50))));
        try (RunningListener.Wire wire = running.connect()) {
            wire.send("GET /events HTTP/1.1\nHost: x\n\n");

            assertThat(wire.head()).contains("X-Accel-Buffering: no\r\n").contains("Cache-Control: no-store\r\n");
            for (int beats = 0; beats < 3; beats++)
                assertThat(wire.through(":\n\n")).endsWith(":\n\n");
        }
    }
}

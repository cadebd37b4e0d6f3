package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Permission;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections that begin with HTTP/1.1 and go on with HTTP/2. */
@Tag("full")
final class Http2UpgradeTest {
    private static final String PREFACE = "PRI * HTTP/2.0\n\nSM\n\n";
    private static final String NO_SETTINGS = "\0\0\0\4\0\0\0\0\0";
    private static final List<String> FRAMES = List.of("data", "headers", "priority", "reset", "settings");

    private final RunningListener running = new RunningListener();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private int port;

    @BeforeEach
    void start() {
        running.table.add(Route.getAsync("/text", Permission.PUBLIC, "get", request -> {
            answered.complete(null);
            return Reply.bytes(200, "text/plain", Bytes.utf8("text")).now();
        }));
        running.table.add(Route.putAsync(
                        "/echo",
                        Permission.PUBLIC,
                        "put",
                        request ->
                                Reply.bytes(200, "text/plain", request.body()).now())
                .body(1 << 20));
        port = running.listen(HttpOptions.loopback(0));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void answerThatIsReadyFirst_waitsForTheClientsSettings() throws Exception {
        try (RunningListener.Wire wire = running.connect()) {
            upgrade(wire);
            answered.get(1, TimeUnit.MINUTES);

            wire.send(PREFACE + NO_SETTINGS);

            assertThat(framesUpToData(wire)).containsExactly("settings", "settings acknowledged", "headers", "data");
        }
    }

    @Test
    void clientWithoutSettings_isAnsweredInTheEnd() throws Exception {
        try (RunningListener.Wire wire = running.connect()) {
            upgrade(wire);

            assertThat(framesUpToData(wire)).containsExactly("settings", "headers", "data");
        }
    }

    private static void upgrade(RunningListener.Wire wire) throws IOException {
        wire.send("""
                GET /text HTTP/1.1
                Host: node
                Connection: Upgrade, HTTP2-Settings
                Upgrade: h2c
                HTTP2-Settings: AAMAAABk

                """);
        assertThat(wire.head()).startsWith("HTTP/1.1 101");
    }

    private static List<String> framesUpToData(RunningListener.Wire wire) throws IOException {
        DataInputStream in = new DataInputStream(wire.socket().getInputStream());
        List<String> frames = new ArrayList<>();
        while (!frames.contains("data")) {
            int lengthAndType = in.readInt();
            int flags = in.readByte();
            in.skipNBytes(Integer.BYTES + (lengthAndType >>> 8));
            String type = FRAMES.get(lengthAndType & 0xff);
            frames.add(type.equals("settings") && flags == 1 ? "settings acknowledged" : type);
        }
        return frames;
    }

    /** The client's settings come only behind its body, so the wait must not keep that from being read. */
    @Test
    void upgradeWithALargeBody_isAnswered() throws Exception {
        String text = "x".repeat(500_000);
        HttpResponse<String> answer = RestClient.ofPort(port)
                .withHttp2()
                .sendAsync("PUT", "/echo", text)
                .get(1, TimeUnit.MINUTES);

        assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(answer.body()).isEqualTo(text);
    }
}

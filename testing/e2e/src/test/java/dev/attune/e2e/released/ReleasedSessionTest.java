package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.FileContent;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.wire.Decoder;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Programs with the SDK of a release keep working: a node understands the very bytes that it sends. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
final class ReleasedSessionTest {
    /**
     * What the SDK of commit 0c429f6 sends to ping (0), put {@code k} (1), read it (2), watch it (3) and publish
     * {@code prod/orders/a.properties} (4).
     */
    private static final String SENT = "020a00"
            + "150201000000000000004d010102016b017600000000"
            + "11010201016b000000000000000000000100"
            + "0e0703016b00010001010100808040"
            + "2c0c040470726f64066f72646572730764656661756c740c612e70726f7065727469657303613d310377687900";

    /** Its subscription to that file (5). It follows the release, because this test does not vote. */
    private static final String SUBSCRIBE = "2111050269310470726f64066f72646572730764656661756c740000000000808040";

    /** Puts messages together and reads their frames. */
    private record Frames(BlockingQueue<ServerFrame> read, ByteArrayOutputStream parts) implements WebSocket.Listener {
        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            byte[] part = new byte[data.remaining()];
            data.get(part);
            parts.writeBytes(part);
            if (last) {
                byte[] whole = parts.toByteArray();
                parts.reset();
                FrameBatch.read(whole, 0, whole.length, in -> read.add(ServerFrameCodec.decode(in)));
            }
            socket.request(1);
            return null;
        }
    }

    @Test
    void everythingThatTheReleasedSdkSends_isAnswered(TestServer server) throws Exception {
        BlockingQueue<ServerFrame> answers = new LinkedBlockingQueue<>();
        WebSocket socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .header("Authorization", "Bearer " + server.token())
                .subprotocols("attune.v1")
                .buildAsync(
                        URI.create("ws://" + server.endpoint() + "/api/v1/session"),
                        new Frames(answers, new ByteArrayOutputStream()))
                .join();

        socket.sendBinary(ByteBuffer.wrap(HexFormat.of().parseHex(SENT)), true).join();

        Set<String> missing = new TreeSet<>(
                List.of("Hello 0", "Pong 0", "Result 1", "Result 2", "Events 3", "Released 4", "Config 5 {a=1}"));
        while (!missing.isEmpty()) {
            ServerFrame answer = answers.poll(30, TimeUnit.SECONDS);
            assertThat(answer).as("still missing: %s", missing).isNotNull();
            missing.remove(name(answer));
            if (name(answer).equals("Released 4"))
                socket.sendBinary(ByteBuffer.wrap(HexFormat.of().parseHex(SUBSCRIBE)), true)
                        .join();
        }
        socket.abort();
    }

    private static String name(ServerFrame answer) {
        String name = answer.getClass().getSimpleName() + " " + answer.id();
        if (!(answer instanceof ServerFrame.Config config)) return name;
        List<FileContent> files =
                ConfigCodec.readUpdate(new Decoder(config.encoded())).files();
        return files.isEmpty() ? name : name + " " + files.get(0).keys();
    }
}

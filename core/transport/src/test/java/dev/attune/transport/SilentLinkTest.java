package dev.attune.transport;

import static dev.attune.consensus.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A connection that something in between forgot is replaced")
@Tag("full")
final class SilentLinkTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");

    private final LoopbackPeers peers = new LoopbackPeers("test");
    private final Set<String> arrived = ConcurrentHashMap.newKeySet();
    private NettyPeerTransport sender;
    private LoopbackProxy between;

    @BeforeEach
    void open() throws Exception {
        sender = peers.start(A);
        NettyPeerTransport receiver = peers.start(B);
        receiver.serve(1, (from, message) -> {
            arrived.add(new String(message, StandardCharsets.UTF_8));
            return CompletableFuture.completedFuture(message);
        });
        between = new LoopbackProxy(receiver.listening());
        peers.redirect(B, between.address());
    }

    @AfterEach
    void close() throws Exception {
        peers.close();
        between.close();
    }

    @Test
    void calls_getThroughAgain() throws Exception {
        sender.call(B, 1, bytes("before"), Duration.ofSeconds(10)).get();
        between.silence();

        await(
                "a call is answered",
                () -> sender.call(B, 1, bytes("after"), Duration.ofMillis(200))
                        .handle((answer, failure) -> failure == null)
                        .join());

        assertThat(between.connections()).isEqualTo(2);
    }

    @Test
    void messagesWithoutAnswer_getThroughAgain() throws Exception {
        await("a message arrives", () -> sent("before"));
        between.silence();

        await("a message arrives again", () -> sent("after"));

        assertThat(between.connections()).isEqualTo(2);
    }

    private boolean sent(String message) {
        sender.send(B, 1, bytes(message));

        return arrived.contains(message);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

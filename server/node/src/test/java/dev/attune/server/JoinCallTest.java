package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.ports.Ports;
import dev.attune.server.api.SharedNodeFixture;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code --join} asks of a real node, and what it says when there is none. */
final class JoinCallTest extends SharedNodeFixture {
    private static final MemberId JOINING = new MemberId("n2");

    private static NodeOptions.Joining join(int port, String token, Member self) throws IOException {
        return JoinCall.join(new ClusterApi(List.of("http://127.0.0.1:" + port), Optional.empty(), token), self, false);
    }

    @Test
    void joinWhoseAnswerWasLost_isRepeated() throws Exception {
        Member self = new Member(JOINING, "127.0.0.1:7999", "127.0.0.1:7998");

        NodeOptions.Joining first = join(node.port(), node.administrator(), self);
        NodeOptions.Joining second = join(node.port(), node.administrator(), self);

        assertThat(second.networkId()).isEqualTo(first.networkId());
        assertThat(second.members()).extracting(Member::id).contains(JOINING);
        Member elsewhere = new Member(JOINING, "127.0.0.1:7997", "127.0.0.1:7996");
        assertThatThrownBy(() -> join(node.port(), node.administrator(), elsewhere))
                .isInstanceOf(AttuneException.class)
                .hasMessageContaining("n2 takes part already, at 127.0.0.1:7999")
                .hasMessageContaining("--id");
        assertThat(node.call("GET", "/api/v1/cluster", node.administrator(), "").body())
                .contains("127.0.0.1:7999")
                .doesNotContain("127.0.0.1:7997");
    }

    @Test
    void nodeWhoseFirstStartFailed_joinsAllTheSame(@TempDir Path directory) throws Exception {
        MemberId late = new MemberId("n3");
        int peerPort = Ports.free();
        Member self = new Member(late, "127.0.0.1:" + peerPort, "");
        NodeOptions.Joining told = join(node.port(), node.administrator(), self);
        NodeOptions onATakenPort = NodeOptions.single(late, directory, node.port(), peerPort);
        assertThatThrownBy(() -> AttuneNode.start(onATakenPort.joining(told), cause -> {}))
                .hasMessageContaining("--listen 127.0.0.1:" + node.port());
        assertThat(DataDirectory.hasBegun(onATakenPort.dataDirectory())).isTrue();

        NodeOptions again = NodeOptions.single(late, directory, 0, peerPort).joined();
        try (AttuneNode started = AttuneNode.start(again, cause -> {})) {
            started.ready().get(60, TimeUnit.SECONDS);

            assertThat(started.core().status().membership().voters()).containsExactly(new MemberId("n1"));
            assertThat(started.core().status().membership().learners()).contains(late);
        }
    }

    @Test
    void addressWhereNobodyListens_isNamed() throws Exception {
        int free = Ports.free();

        assertThatThrownBy(() -> join(free, "x", new Member(JOINING, "127.0.0.1:1", "")))
                .isInstanceOf(AttuneException.class)
                .hasMessageContaining("no node answers at http://127.0.0.1:" + free)
                .hasNoCause();
    }

    @Test
    void anotherProgram_isNotTakenForANode() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answerOnce(server));

            assertThatThrownBy(() -> join(server.getLocalPort(), "x", new Member(JOINING, "127.0.0.1:1", "")))
                    .isInstanceOf(AttuneException.class)
                    .hasMessageContaining("is not a node of Attune");
            answered.join();
        }
    }

    @Test
    void answerThatStopsHalfway_isGivenUp() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ClusterApi api = new ClusterApi(
                    List.of("http://127.0.0.1:" + server.getLocalPort()), Optional.empty(), "x", Duration.ofSeconds(2));
            CompletableFuture<Void> asked =
                    CompletableFuture.runAsync(() -> assertThatThrownBy(() -> api.call("GET", ""))
                            .hasMessageContaining("did not arrive: it stopped halfway"));

            try (Socket socket = server.accept()) {
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n{".getBytes(StandardCharsets.US_ASCII));
                asked.get(30, TimeUnit.SECONDS);
            }
        }
    }

    private static void answerOnce(ServerSocket server) {
        try (Socket socket = server.accept()) {
            byte[] part = new byte[1024];
            StringBuilder request = new StringBuilder();
            while (!request.toString().endsWith("}")) {
                int length = socket.getInputStream().read(part);
                if (length < 0) return;
                request.append(new String(part, 0, length, StandardCharsets.UTF_8));
            }
            socket.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello"
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}

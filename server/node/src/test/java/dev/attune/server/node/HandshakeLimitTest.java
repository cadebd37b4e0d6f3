package dev.attune.server.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HandshakeLimitTest {
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final HandshakeLimit limit = new HandshakeLimit(1, work::add);
    private final List<EmbeddedChannel> connections = new ArrayList<>();
    private final byte[] sdkHello;

    HandshakeLimitTest() throws Exception {
        sdkHello = createHello("http/1.1");
    }

    @AfterEach
    void close() {
        connections.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void handshakesAboveTheLimit_waitInOrder_andClosedOnesAreSkipped() {
        EmbeddedChannel first = connect(sdkHello);
        connect(sdkHello).close();
        EmbeddedChannel second = connect(sdkHello);
        connect(sdkHello);
        assertThat(listAdmitted()).containsExactly(first);

        finishHandshake();

        assertThat(listAdmitted()).containsExactly(first, second);
    }

    @Test
    void longQueue_disconnectsSdkClients_butNoProbeOrCommand() throws Exception {
        EmbeddedChannel running = connect(sdkHello);
        EmbeddedChannel probe = connect(createHello("h2", "http/1.1"));
        EmbeddedChannel command = connect(createHello());
        for (int i = 0; i < 100; i++) connect(sdkHello);

        connections.forEach(each -> each.advanceTimeBy(HandshakeLimit.WAIT_MILLIS, TimeUnit.MILLISECONDS));
        for (int i = 0; i < HandshakeLimit.SHORT_QUEUE; i++) {
            assertThat(listAdmitted()).hasSize(i + 1);
            finishHandshake();
        }

        assertThat(listAdmitted()).startsWith(running, probe, command);
        assertThat(connections).filteredOn(EmbeddedChannel::isOpen).isEqualTo(listAdmitted());
    }

    @Test
    void incompleteHello_takesNoPermit() {
        EmbeddedChannel slow = connect(Arrays.copyOf(sdkHello, 3));
        slow.writeInbound(Unpooled.copiedBuffer(sdkHello, 3, 7));
        EmbeddedChannel quick = connect(sdkHello);
        finishHandshake();
        assertThat(listAdmitted()).containsExactly(quick);

        slow.writeInbound(Unpooled.copiedBuffer(sdkHello, 10, sdkHello.length - 10));

        assertThat(slow.inboundMessages()).containsExactly(Unpooled.wrappedBuffer(sdkHello));
    }

    @Test
    void plainRequest_doesNotWait() {
        connect(sdkHello);
        assertThat(connect("GET /".getBytes(US_ASCII)).inboundMessages()).hasSize(1);
    }

    @Test
    void clientThatKeepsSendingWhileItWaits_isDisconnected() {
        connect(sdkHello);
        EmbeddedChannel waiting = connect(sdkHello);
        waiting.writeInbound(Unpooled.wrappedBuffer(new byte[64 << 10]));
        assertThat(waiting.isOpen()).isFalse();
    }

    private void finishHandshake() {
        for (int i = 0; i < HandshakeLimit.STEPS; i++) {
            work.remove().run();
            connections.forEach(EmbeddedChannel::runPendingTasks);
        }
    }

    private EmbeddedChannel connect(byte[] firstBytes) {
        EmbeddedChannel connection = new EmbeddedChannel();
        connection.freezeTime();
        limit.install(connection);
        connection.writeInbound(Unpooled.copiedBuffer(firstBytes));
        connections.add(connection);
        return connection;
    }

    private List<EmbeddedChannel> listAdmitted() {
        connections.forEach(EmbeddedChannel::runPendingTasks);
        return connections.stream()
                .filter(each -> !each.inboundMessages().isEmpty())
                .toList();
    }

    private static byte[] createHello(String... protocols) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }
}

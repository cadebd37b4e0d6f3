package dev.attune.client.session;

import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.wire.Encoder;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Members that answer, or hold the connection open and say nothing. */
final class Members implements Connector {
    final Set<URI> frozen = new HashSet<>();
    final Set<URI> dead = new HashSet<>();
    final Set<URI> overloaded = new HashSet<>();
    final List<URI> asked = new ArrayList<>();
    /** Each frame that was sent, as the host and the id. */
    final List<String> sent = new ArrayList<>();

    final List<Open> open = new ArrayList<>();

    record Open(URI endpoint, Receiver receiver) {
        void say(ServerFrame frame) {
            Encoder message = new Encoder(64);
            FrameBatch.append(message, ServerFrameCodec.encode(frame));
            byte[] bytes = message.toArray();
            receiver.message(bytes, 0, bytes.length);
        }
    }

    @Override
    public CompletableFuture<Connection> connect(URI endpoint, Receiver receiver) {
        asked.add(endpoint);
        if (dead.contains(endpoint)) return CompletableFuture.failedFuture(new IllegalStateException("refused"));
        if (overloaded.contains(endpoint)) return CompletableFuture.failedFuture(new SocketTimeoutException());
        if (frozen.contains(endpoint)) return new CompletableFuture<>();
        Open one = new Open(endpoint, receiver);
        open.add(one);
        return CompletableFuture.completedFuture(new Connection() {
            @Override
            public CompletableFuture<?> send(ByteBuffer message) {
                byte[] bytes = new byte[message.remaining()];
                message.get(bytes);
                FrameBatch.read(
                        bytes,
                        0,
                        bytes.length,
                        in -> sent.add(
                                endpoint.getHost() + ClientFrameCodec.decode(in).id()));
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public void close() {
                open.remove(one);
            }
        });
    }

    /** Everybody who is connected and not frozen introduces himself. */
    void greet() {
        for (Open each : List.copyOf(open))
            if (!frozen.contains(each.endpoint))
                each.say(new ServerFrame.Hello("c1", each.endpoint.getHost(), "test", 1, 100));
    }
}

package dev.attune.server;

import dev.attune.model.Bytes;
import dev.attune.model.RequestId;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.wire.Encoder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes typical SDK calls over a session, for {@link CdsWarmup}. */
final class CdsWarmupSession {
    // The archive also stores JIT profiles.
    private static final int ROUNDS = 500;
    private static final long WAIT_SECONDS = 10;
    private static final Bytes KEY = Bytes.utf8("train");
    private static final Coordinate FILE = new Coordinate("train", "train", "default", "application.yaml");

    private CdsWarmupSession() {}

    static void run(int port, String token) throws InterruptedException, TimeoutException {
        Vertx vertx = Vertx.vertx();
        WebSocketClient client = vertx.createWebSocketClient();
        try {
            WebSocket socket = client.connect(new WebSocketConnectOptions()
                            .setHost("127.0.0.1")
                            .setPort(port)
                            .setURI(SessionProtocol.PATH)
                            .setAllowOriginHeader(false)
                            .addSubProtocol(SessionProtocol.SUBPROTOCOL)
                            .addHeader("Authorization", "Bearer " + token))
                    .await(WAIT_SECONDS, TimeUnit.SECONDS);
            call(socket);
        } finally {
            client.close();
            vertx.close();
        }
    }

    private static void call(WebSocket socket) throws InterruptedException, TimeoutException {
        Semaphore answers = new Semaphore(0);
        socket.binaryMessageHandler(message -> FrameBatch.read(message.getBytes(), 0, message.length(), in -> {
            ServerFrame frame = ServerFrameCodec.decode(in);
            if (frame instanceof ServerFrame.Result || frame instanceof ServerFrame.Released) answers.release();
        }));
        send(socket, List.of(new ClientFrame.OpenWatch(1, KeyRange.key(KEY), 0, ClientFrame.Wants.EVENTS, 1 << 20)));
        for (long round = 1; round <= ROUNDS; round++) {
            List<ClientFrame> calls = List.of(
                    new ClientFrame.Write(2, new RequestId(1, round, round), Operation.Put.of(KEY, KEY)),
                    new ClientFrame.Read(3, Operation.Range.of(KeyRange.key(KEY)), true, 0),
                    new ClientFrame.Publish(4, FILE, Bytes.utf8("a: " + round), "", round - 1));
            send(socket, calls);
            if (!answers.tryAcquire(calls.size(), WAIT_SECONDS, TimeUnit.SECONDS))
                throw new TimeoutException("a call of the training failed or was not answered");
        }
    }

    private static void send(WebSocket socket, List<ClientFrame> frames) {
        Encoder message = new Encoder();
        for (ClientFrame each : frames) FrameBatch.append(message, ClientFrameCodec.encode(each));
        socket.writeBinaryMessage(Buffer.buffer(message.toArray()));
    }
}

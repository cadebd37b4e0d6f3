package dev.attune.e2e.overload;

import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.wire.Encoder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One call of the SDK's session protocol. Unlike the SDK, it does not retry a refusal, and discards a large response. */
final class SessionCall implements WebSocket.Listener {
    static final long ID = 1;

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int TRY_LATER = 1013;

    private final ByteBuffer message = ByteBuffer.allocate(32 << 10);
    private final CompletableFuture<RequestOutcome> outcome = new CompletableFuture<>();
    private boolean large;

    private SessionCall() {}

    static RequestOutcome send(NodeClient node, ClientFrame frame) throws IOException, InterruptedException {
        Encoder request = new Encoder();
        FrameBatch.append(request, ClientFrameCodec.encode(frame));
        SessionCall call = new SessionCall();
        CompletableFuture<WebSocket> socket = HTTP.newWebSocketBuilder()
                .header("Authorization", "Bearer " + node.token())
                .subprotocols(SessionProtocol.SUBPROTOCOL)
                .buildAsync(URI.create("ws://" + node.endpoint() + SessionProtocol.PATH), call);
        try {
            socket.get(1, TimeUnit.MINUTES).sendBinary(ByteBuffer.wrap(request.toArray()), true);
            return call.outcome.get(1, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            if (e.getCause() instanceof AssertionError unexpected) throw unexpected;
            throw new IOException(e);
        } finally {
            socket.thenAccept(WebSocket::abort);
        }
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean last) {
        large |= part.remaining() > message.remaining();
        if (!large) message.put(part);
        if (last && large) outcome.complete(RequestOutcome.SERVED);
        else if (last) {
            FrameBatch.read(message.array(), 0, message.position(), in -> read(ServerFrameCodec.decode(in)));
            message.clear();
        }
        socket.request(1);
        return null;
    }

    private void read(ServerFrame frame) {
        if (frame instanceof ServerFrame.Failure failure && failure.id() == ID)
            outcome.complete(RequestOutcome.of(failure.code(), failure.message()));
        else if (frame instanceof ServerFrame.Cancelled ended)
            outcome.complete(RequestOutcome.of(ended.code(), ended.message()));
        else if (frame instanceof ServerFrame.Result || frame instanceof ServerFrame.Config)
            outcome.complete(RequestOutcome.SERVED);
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
        outcome.complete(
                status == TRY_LATER
                        ? RequestOutcome.refused(reason)
                        : RequestOutcome.unavailable("closed with " + status));
        return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable failure) {
        outcome.completeExceptionally(failure);
    }
}

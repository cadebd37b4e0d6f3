package dev.attune.client.session;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.SessionProtocol;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Connections over the JDK's WebSocket client. What cannot block is done on the thread that waits for the sockets, which saves
 * each change the waking of another; all else goes to a worker.
 */
public final class WebSocketConnector implements Connector {
    private final HttpClient http;
    private final Supplier<@Nullable String> token;
    private final Duration timeout;
    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
    // Its threads end by themselves when they have nothing to do.
    private final Executor workers = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(null, work, "attune-answers", 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    });

    /**
     * @param token the bearer credential, asked for each connection; null for none
     * @param timeout how long a connection attempt may take
     * @param tls null for the JDK's default trust
     */
    public WebSocketConnector(Supplier<@Nullable String> token, Duration timeout, @Nullable SSLContext tls) {
        this.http = SharedHttp.client(timeout, tls);
        this.token = token;
        this.timeout = timeout;
    }

    /** With a credential that stays the same. */
    public WebSocketConnector(@Nullable String token, Duration timeout, @Nullable SSLContext tls) {
        this(() -> token, timeout, tls);
    }

    @Override
    public CompletableFuture<Connection> connect(URI endpoint, Receiver receiver) {
        WebSocket.Builder builder = http.newWebSocketBuilder()
                .connectTimeout(timeout)
                .subprotocols(SessionProtocol.SUBPROTOCOL_AS_WRITTEN, SessionProtocol.SUBPROTOCOL);
        try {
            authorize(builder);
        } catch (RuntimeException e) {
            // The next attempt asks again: a file that is being replaced is there a moment later.
            return CompletableFuture.failedFuture(e);
        }
        // Looking the host up may block.
        return CompletableFuture.completedFuture(new Inbound(receiver, workers))
                .thenComposeAsync(inbound -> builder.buildAsync(endpoint, inbound), workers)
                .thenApply(socket -> {
                    // The JDK lets no other through than those that were offered.
                    if (socket.getSubprotocol().isEmpty()) {
                        socket.abort();
                        throw new AttuneException(
                                ErrorCode.FAILED_PRECONDITION,
                                "subprotocol: none (expected: " + SessionProtocol.SUBPROTOCOL
                                        + "; is this an Attune centre of this version?)");
                    }
                    return new Outbound(socket);
                });
    }

    private void authorize(WebSocket.Builder builder) {
        String credential = token.get();
        if (credential == null) return;
        try {
            builder.header("Authorization", "Bearer " + credential);
        } catch (IllegalArgumentException e) {
            // Its message holds the credential.
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "token: has a character that cannot be sent (expected: one line, ASCII)");
        }
    }

    private record Outbound(WebSocket socket) implements Connection {
        @Override
        public CompletableFuture<?> send(ByteBuffer message) {
            return socket.sendBinary(message, true);
        }

        @Override
        public void close() {
            socket.abort();
        }
    }

    /** Puts a message's pieces together; the JDK hands on whatever one read of the socket brought. */
    private static final class Inbound implements WebSocket.Listener {
        private final Receiver receiver;
        private final Executor workers;
        private byte[] buffer = new byte[4 * 1024];
        private int size;

        Inbound(Receiver receiver, Executor workers) {
            this.workers = workers;
            this.receiver = receiver;
        }

        @Override
        public void onOpen(WebSocket socket) {
            if (socket.getSubprotocol().equals(SessionProtocol.SUBPROTOCOL_AS_WRITTEN)) receiver.takesAsWritten();
            socket.request(1);
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            int length = data.remaining();
            if (length > SessionProtocol.SERVER_MESSAGE_BYTES_MAX - size) {
                socket.abort();
                receiver.closed("message: more than " + SessionProtocol.SERVER_MESSAGE_BYTES_MAX + " bytes");
                return null;
            }
            if (size + length > buffer.length)
                buffer = Arrays.copyOf(buffer, Math.max(size + length, buffer.length * 2));
            data.get(buffer, size, length);
            size += length;
            if (!last) socket.request(1);
            else if (receiver.mayBlock()) workers.execute(() -> handOn(socket));
            else handOn(socket);
            return null;
        }

        /** Nothing more arrives until it is asked for, so messages keep their order on whichever thread. */
        private void handOn(WebSocket socket) {
            int complete = size;
            size = 0;
            boolean taken = false;
            try {
                receiver.message(buffer, 0, complete);
                taken = true;
            } finally {
                if (taken) socket.request(1);
                else receiver.closed("a message could not be handled");
            }
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            socket.abort();
            receiver.closed("text message (expected: binary)");
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            receiver.closed("closed with " + status + (reason.isEmpty() ? "" : ": " + reason));
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            receiver.closed(String.valueOf(error));
        }
    }
}

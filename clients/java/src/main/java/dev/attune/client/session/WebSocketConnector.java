package dev.attune.client.session;

import dev.attune.client.websocket.Dial;
import dev.attune.client.websocket.WebSocket;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.SessionProtocol;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Opens WebSocket connections, using the JVM's proxy settings. */
public final class WebSocketConnector implements Connector {
    private final Dial dial;
    private final Supplier<@Nullable String> token;
    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
    // Idle threads exit automatically.
    private final Executor workers = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(null, work, "attune-answers", 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    });

    /**
     * Creates a connector.
     *
     * @param token supplies the bearer token for each connection; null for none
     * @param timeout the timeout of a connection attempt
     * @param tls the TLS context; null for the JDK's default
     */
    public WebSocketConnector(Supplier<@Nullable String> token, Duration timeout, @Nullable SSLContext tls) {

        this.dial = new Dial(
                timeout,
                tls,
                ProxySelector.getDefault(),
                List.of(SessionProtocol.SUBPROTOCOL),
                SessionProtocol.SERVER_MESSAGE_BYTES_MAX,
                workers);
        this.token = token;
    }

    /** Creates a connector with a fixed token. */
    public WebSocketConnector(@Nullable String token, Duration timeout, @Nullable SSLContext tls) {
        this(() -> token, timeout, tls);
    }

    @Override
    public CompletableFuture<Connection> connect(URI endpoint, Receiver receiver) {
        CompletableFuture<Connection> connected = new CompletableFuture<>();
        try {
            String authorization = authorization();
            workers.execute(() -> open(endpoint, authorization, receiver, connected));
        } catch (RuntimeException | Error e) {
            // The next attempt calls the supplier again. A token file may be missing briefly while it is replaced.
            connected.completeExceptionally(e);
        }
        return connected;
    }

    private @Nullable String authorization() {
        String credential = token.get();
        if (credential == null) return null;
        if (!credential.chars().allMatch(each -> each >= ' ' && each <= '~'))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "token: has a character that cannot be sent (expected: one line, ASCII)");
        return "Bearer " + credential;
    }

    private void open(
            URI endpoint, @Nullable String authorization, Receiver receiver, CompletableFuture<Connection> connected) {
        try {
            WebSocket socket = dial.open(endpoint, authorization, new Inbound(receiver));
            if (socket.subprotocol().isEmpty()) {
                socket.close();
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION, "subprotocol: none" + ConnectFailureMessages.EXPECTED_PROTOCOL);
            }

            connected.complete(new Outbound(socket));
            socket.listen();
        } catch (IOException | RuntimeException | Error e) {
            connected.completeExceptionally(e);
        }
    }

    private record Outbound(WebSocket socket) implements Connection {
        @Override
        public CompletableFuture<?> send(ByteBuffer message) {
            return socket.send(message);
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    private record Inbound(Receiver receiver) implements WebSocket.Listener {
        @Override
        public boolean mayBlock() {
            return receiver.mayBlock();
        }

        @Override
        public void bytesArrived() {
            receiver.bytesArrived();
        }

        @Override
        public void message(byte[] bytes, int offset, int length) {
            receiver.message(bytes, offset, length);
        }

        @Override
        public void closed(String reason) {
            receiver.closed(reason);
        }
    }
}

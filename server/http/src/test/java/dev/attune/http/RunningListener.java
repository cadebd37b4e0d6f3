package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.harness.node.ServerCertificate;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.memory.MemoryBudget;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A listener with routes made up for it; the word after {@code Bearer} is the caller's role. */
final class RunningListener implements AutoCloseable {
    final Vertx vertx = Vertx.vertx();
    final RouteTable table = new RouteTable();
    final AtomicLong budgetBytes = new AtomicLong(1L << 30);
    final LiveStreams streams = new LiveStreams(new MemoryBudget(budgetBytes::get));
    private final Authorizer authorizer = token -> CompletableFuture.supplyAsync(() -> token.map(
                    word -> new Principal(word, Optional.of(Role.parse(word)), word))
            .orElse(Principal.ANONYMOUS));
    final HttpListener listener = new HttpListener(vertx, table, authorizer, streams);
    private int port;

    int listen(HttpOptions options) {
        port = listener.listen(options).orTimeout(1, TimeUnit.MINUTES).join();
        return port;
    }

    void listenWithTls(HttpOptions options, ServerCertificate certificate) {
        listen(options.withTls(Optional.of(new HttpOptions.Tls(certificate.authority(), certificate.key()))));
    }

    /** Returns the status of a GET request over a new connection that trusts only this certificate. */
    int getWithTls(String path, ServerCertificate trusted) throws IOException, InterruptedException {
        return RestClient.of("https://localhost:" + port)
                .withTls(trusted.trust())
                .withHttp2()
                .get(path)
                .statusCode();
    }

    /** A connection on which bytes are written and read as they are. */
    Wire connect() throws IOException {
        return new Wire(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    @Override
    public void close() {
        listener.shutdown(Duration.ZERO).orTimeout(1, TimeUnit.MINUTES).join();
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    /** HTTP/1.1 by hand. */
    record Wire(Socket socket) implements AutoCloseable {
        void send(String text) throws IOException {
            socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII));
        }

        /** One head with its empty line; what there was when the connection ended before it. */
        String head() throws IOException {
            return through("\r\n\r\n");
        }

        /** What comes, up to and with this text. */
        String through(String end) throws IOException {
            socket.setSoTimeout(60_000);
            StringBuilder text = new StringBuilder();
            InputStream in = socket.getInputStream();
            while (text.indexOf(end, text.length() - end.length()) < 0) {
                int next = in.read();
                if (next < 0) break;
                text.append((char) next);
            }
            return text.toString();
        }

        /** Everything until the other side closes. */
        String rest() throws IOException {
            socket.setSoTimeout(60_000);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }

        /** Ends the connection without a goodbye. */
        void reset() throws IOException {
            socket.setSoLinger(true, 0);
            socket.close();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}

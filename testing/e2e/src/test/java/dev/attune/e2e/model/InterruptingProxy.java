package dev.attune.e2e.model;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Stands between a client and a node, and lets somebody else act between the client's reads and its first update. Also serves an issuer's keys. */
final class InterruptingProxy implements AutoCloseable {
    private static final String KEYS = "{\"keys\": [{\"kty\": \"EC\", \"crv\": \"P-256\", \"kid\": \"1\","
            + " \"x\": \"MKBCTNIcKUSDii11ySs3526iDZ8AiTo7Tu6KPAqv7D4\", \"y\": \"4Etl6SRW2YiLUrN5vfvVHuhp7x8PxltmWWlbbM4IFyM\"}]}";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicReference<Runnable> interruption = new AtomicReference<>(() -> {});
    private final RestClient node;

    InterruptingProxy(RestClient node) throws IOException {
        this.node = node;
        server.createContext("/", this::forward);
        server.createContext("/keys", exchange -> respond(exchange, 200, KEYS.getBytes(StandardCharsets.UTF_8)));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void beforeNextWrite(Runnable action) {
        interruption.set(action);
    }

    private void forward(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("PUT")
                || exchange.getRequestURI().getPath().endsWith("/promote"))
            interruption.getAndSet(() -> {}).run();
        RestClient client = node;
        for (String name : List.of("Accept", "Content-Type", "If-Match", "If-None-Match")) {
            String value = exchange.getRequestHeaders().getFirst(name);
            if (value != null) client = client.withHeader(name, value);
        }
        try {
            HttpResponse<byte[]> response = client.send(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestBody().readAllBytes(),
                    HttpResponse.BodyHandlers.ofByteArray());
            exchange.getResponseHeaders().putAll(response.headers().map());
            respond(exchange, response.statusCode(), response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

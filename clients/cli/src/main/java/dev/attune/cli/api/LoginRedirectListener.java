package dev.attune.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The loopback server to which the identity provider redirects the browser after a login (RFC 8252). */
public final class LoginRedirectListener implements AutoCloseable {
    private static final String PATH = "/login";
    private static final long TIMEOUT_MINUTES = 5;

    private final HttpServer server;
    private final CompletableFuture<Map<String, String>> redirectQuery = new CompletableFuture<>();

    /** @param port the port to listen on; 0 for any free port */
    public LoginRedirectListener(int port) throws IOException {
        try {
            server = HttpServer.create(
                    new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        } catch (java.net.BindException e) {
            throw new IllegalArgumentException(
                    "--port: " + port + " is in use (expected: a free one that the provider allows)", e);
        }
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + PATH;
    }

    /** Accepts the redirect with this {@code state}. Others are refused, because any web page can redirect here. */
    public void expect(String state) {
        server.createContext(PATH, exchange -> {
            Map<String, String> query = query(exchange);
            boolean stateMatches = state.equals(query.get("state"));
            byte[] text = (stateMatches
                            ? "You can close this page and go back to the terminal."
                            : "This login was not begun here.")
                    .getBytes(UTF_8);
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
                exchange.sendResponseHeaders(stateMatches ? 200 : 400, text.length);
                exchange.getResponseBody().write(text);
            }
            if (stateMatches) redirectQuery.complete(query);
        });
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair :
                Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) query.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        return query;
    }

    /** Waits for the provider's code. */
    public String code() {
        Map<String, String> query = redirectQuery
                .completeOnTimeout(
                        Map.of("error", "no browser came back in " + TIMEOUT_MINUTES + " minutes"),
                        TIMEOUT_MINUTES,
                        TimeUnit.MINUTES)
                .join();
        String code = query.get("code");
        if (code != null) return code;
        throw new AttuneException(
                ErrorCode.UNAUTHENTICATED,
                "The login failed: " + query.getOrDefault("error_description", query.getOrDefault("error", "no code")));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

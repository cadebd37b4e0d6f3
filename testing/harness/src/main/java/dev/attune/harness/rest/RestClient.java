package dev.attune.harness.rest;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Sends requests to one server, by default over HTTP/1.1. Immutable. */
public final class RestClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient SHARED =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final HttpClient http;
    private final String address;
    private final Map<String, String> headers;
    private final Duration timeout;

    private RestClient(HttpClient http, String address, Map<String, String> headers, Duration timeout) {
        this.http = http;
        this.address = address.contains("://") ? address : "http://" + address;
        this.headers = Map.copyOf(headers);
        this.timeout = timeout;
    }

    /** Returns a client for a URL or a {@code host:port}, with no token and a timeout of one minute. */
    public static RestClient of(String address) {
        return new RestClient(SHARED, address, Map.of(), Duration.ofMinutes(1));
    }

    /** Returns a client for a port of the loopback interface. */
    public static RestClient ofPort(int port) {
        return of("127.0.0.1:" + port);
    }

    /** Returns a copy for another server. */
    public RestClient at(String otherAddress) {
        return new RestClient(http, otherAddress, headers, timeout);
    }

    /** Returns a copy that sends a bearer token. An empty token changes nothing. */
    public RestClient withToken(String token) {
        return token.isEmpty() ? this : withHeader("Authorization", "Bearer " + token);
    }

    /** Returns a copy that accepts evident accidents, by their codes, separated by commas. */
    public RestClient accepting(String codes) {
        return withHeader("Attune-Accept-Warning", codes);
    }

    /** Returns a copy that sends a header. */
    public RestClient withHeader(String name, String value) {
        return withHeaders(name, value);
    }

    /** Returns a copy that sends headers, given as alternating names and values. */
    public RestClient withHeaders(String... namesAndValues) {
        Map<String, String> all = new HashMap<>(headers);
        for (int i = 0; i < namesAndValues.length; i += 2) all.put(namesAndValues[i], namesAndValues[i + 1]);
        return new RestClient(http, address, all, timeout);
    }

    /** Returns a copy with another timeout for the start of each response. */
    public RestClient withTimeout(Duration limit) {
        return new RestClient(http, address, headers, limit);
    }

    /** Returns a copy that verifies servers with a TLS context. The copy opens its own connections. */
    public RestClient withTls(SSLContext context) {
        return withOwnConnections(http.version(), context);
    }

    /** Returns a copy that uses HTTP/2 if the server supports it. The copy opens its own connections. */
    public RestClient withHttp2() {
        return withOwnConnections(HttpClient.Version.HTTP_2, http.sslContext());
    }

    /** Returns the server's URL. */
    public String address() {
        return address;
    }

    /** Sends a GET request and returns the response, whatever its status. */
    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return get(path, BodyHandlers.ofString());
    }

    /** Sends a GET request and reads the response with a handler. */
    public <T> HttpResponse<T> get(String path, BodyHandler<T> handler) throws IOException, InterruptedException {
        return send("GET", path, BodyPublishers.noBody(), handler);
    }

    /** Sends a request and returns the response, whatever its status. */
    public HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
        return send(method, path, body.getBytes(StandardCharsets.UTF_8), BodyHandlers.ofString());
    }

    /** Sends a request and reads the response with a handler, for instance as bytes or as a stream of lines. */
    public <T> HttpResponse<T> send(String method, String path, byte[] body, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        return send(method, path, toPublisher(body), handler);
    }

    /** Sends a request whose body comes from a publisher, for instance in several parts. */
    public <T> HttpResponse<T> send(String method, String path, BodyPublisher body, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        return http.send(buildRequest(method, path, body), handler);
    }

    /** Sends a request without waiting for the response. */
    public CompletableFuture<HttpResponse<String>> sendAsync(String method, String path, String body) {
        HttpRequest request = buildRequest(method, path, toPublisher(body.getBytes(StandardCharsets.UTF_8)));
        return http.sendAsync(request, BodyHandlers.ofString());
    }

    /**
     * Sends a request with a body in parts over a blocking socket, and returns when the response starts. Compared with {@code send}, this
     * takes less CPU time, does not read ahead, and accepts a response with trailers. The timeout applies to each read.
     */
    public BlockingResponse sendBlocking(String method, String path, byte[]... body) throws IOException {
        if (!http.equals(SHARED)) throw new IllegalStateException("sendBlocking does not support withTls or withHttp2");
        var connection = (HttpURLConnection) URI.create(address + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setReadTimeout((int) timeout.toMillis());
        headers.forEach(connection::setRequestProperty);
        if (body.length > 0) {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(
                    Arrays.stream(body).mapToInt(part -> part.length).sum());
            try (OutputStream out = connection.getOutputStream()) {
                for (byte[] part : body) out.write(part);
            }
        }
        return new BlockingResponse(connection);
    }

    /** Sends a request and returns the body of the response. Throws unless the status is 2xx. */
    public String call(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(method, path, body);
        if (response.statusCode() / 100 == 2) return response.body();
        throw new IOException(method + " " + path + " returned " + response.statusCode() + ": " + response.body());
    }

    /** Sends a request and parses the response as JSON. Throws unless the status is 2xx. */
    public JsonNode json(String method, String path, String body) throws IOException, InterruptedException {
        return JSON.readTree(call(method, path, body));
    }

    /** Returns the body of a successful GET request, or nothing if the request fails. */
    public Optional<String> tryGet(String path) throws InterruptedException {
        try {
            return Optional.of(call("GET", path, ""));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the sum of all series of a metric at {@code /metrics}. Throws if the server has no such metric. */
    public double metric(String name) throws IOException, InterruptedException {
        double sum = 0;
        boolean declared = false;
        for (String line : call("GET", "/metrics", "").lines().toList()) {
            // A metric with labels may have no series yet.
            declared |= line.startsWith("# TYPE " + name + " ");
            if (line.startsWith(name + " ") || line.startsWith(name + "{"))
                sum += Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
        }
        if (!declared) throw new IOException(address + " has no metric " + name);
        return sum;
    }

    private RestClient withOwnConnections(HttpClient.Version version, SSLContext context) {
        HttpClient own =
                HttpClient.newBuilder().version(version).sslContext(context).build();
        return new RestClient(own, address, headers, timeout);
    }

    private HttpRequest buildRequest(String method, String path, BodyPublisher body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .timeout(timeout)
                .method(method, body);
        headers.forEach(request::header);
        return request.build();
    }

    private static BodyPublisher toPublisher(byte[] body) {
        return body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
    }
}

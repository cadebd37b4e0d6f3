package dev.attune.e2e.overload;

import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.rest.BlockingResponse;
import dev.attune.harness.rest.RestClient;
import dev.attune.harness.rest.UnaryGrpcClient;
import dev.attune.model.wire.Encoder;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Sends requests to the API and the compatibility APIs of one node that the test has started. Thread-safe. */
final class NodeClient {
    static final String API = "api";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LOOPBACK = "127.0.0.1";

    private final ServerProcess server;
    private final String token;
    private final UnaryGrpcClient grpc;
    private final Map<String, Integer> ports = new HashMap<>();

    /** Enables the compatibility APIs from the node's next start on. */
    NodeClient(ServerProcess server, String token, Path tokenFile, UnaryGrpcClient grpc) {
        this.server = server;
        this.token = token;
        this.grpc = grpc;
        for (String name : List.of("etcd", "consul", "apollo", "spring-config")) ports.put(name, Ports.free());
        ports.put("nacos", Ports.freeWith(1_000));
        // Its other two ports are 1 and 3 below the first.
        ports.put("openfeature", Ports.freeWith(2, 3) + 3);
        ports.forEach(
                (name, port) -> server.add("--facade", name + "=" + LOOPBACK + ":" + port + ",anonymous=" + tokenFile));
        ports.put(API, URI.create(server.address()).getPort());
    }

    ServerProcess server() {
        return server;
    }

    String endpoint() {
        return server.endpoint();
    }

    String token() {
        return token;
    }

    RestClient rest(String protocol) {
        return RestClient.of(LOOPBACK + ":" + ports.get(protocol))
                .withToken(protocol.equals(API) ? token : "")
                .withTimeout(TIMEOUT);
    }

    /** Sends a request with a body in parts, and discards the body of the response. Blocking sockets take the least CPU time from the nodes. */
    RequestOutcome send(String protocol, String method, String path, byte[]... body) throws IOException {
        BlockingResponse response = open(protocol, method, path, body);
        if (response.statusCode() >= 400) return RequestOutcome.ofHttp(response.statusCode(), response.readBody());
        response.discardBody();
        return RequestOutcome.ofHttp(response.statusCode(), "");
    }

    RequestOutcome get(String protocol, String path) throws IOException {
        return send(protocol, "GET", path);
    }

    /** Sends a request and leaves the body of the response unread. */
    BlockingResponse open(String protocol, String method, String path, byte[]... body) throws IOException {
        RestClient client = rest(protocol).withHeaders("Accept", "application/json, */*", "Attune-Environment", "prod");
        if (body.length > 0)
            client = client.withHeader("Content-Type", method.equals("POST") ? "application/json" : "text/plain");
        return client.sendBlocking(method, path, body);
    }

    /** Makes a unary gRPC call and discards the response. */
    RequestOutcome call(String protocol, String method, Encoder message) throws IOException, InterruptedException {
        String authorization = protocol.equals(API) ? "Bearer " + token : token;
        var status = grpc.call(Objects.requireNonNull(ports.get(protocol)), method, authorization, message.toArray());
        return RequestOutcome.ofGrpc(status.code(), status.message());
    }

    /** Appends a length-delimited protobuf field. */
    static Encoder field(Encoder message, int number, byte[] value) {
        return message.varint(number << 3 | 2).bytes(value);
    }
}

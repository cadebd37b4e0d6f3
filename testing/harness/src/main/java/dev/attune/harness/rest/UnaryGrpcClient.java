package dev.attune.harness.rest;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes unary gRPC calls to ports of the loopback interface. Needs Vert.x on the class path. Thread-safe. */
public final class UnaryGrpcClient implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http2 = vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));

    /** The gRPC status of a call. */
    public record CallStatus(int code, String message) {}

    /** Sends an encoded message, discards the response and returns its status. The timeout is one minute. */
    public CallStatus call(int port, String method, String authorization, byte[] message)
            throws IOException, InterruptedException {
        Buffer framed =
                Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message);
        try {
            HttpClientResponse response = http2.request(HttpMethod.POST, port, "127.0.0.1", method)
                    .compose(request -> request.putHeader("content-type", "application/grpc")
                            .putHeader("authorization", authorization)
                            .send(framed)
                            .compose(head -> head.handler(discarded -> {}).end().map(head)))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);
            var status = response.headers().contains("grpc-status") ? response.headers() : response.trailers();
            return new CallStatus(
                    Integer.parseInt(status.get("grpc-status")), String.valueOf(status.get("grpc-message")));
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}

package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Permission;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One HTTP/2 connection carries the requests of many: what one of them does ends none of the others. */
final class SharedConnectionTest {
    private static final int CANCELLED = 600;

    private final RunningListener running = new RunningListener();
    private final CompletableFuture<Reply> pending = new CompletableFuture<>();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final CompletableFuture<SseStream> stream = new CompletableFuture<>();

    @BeforeEach
    void routes() {
        running.table.add(Route.putAsync(
                "/text", Permission.PUBLIC, "put", request -> Reply.empty(204).now()));
        running.table.add(Route.getAsync("/never", Permission.PUBLIC, "never", request -> pending));
        running.table.add(Route.getAsync(
                "/events",
                Permission.PUBLIC,
                "events",
                request -> Reply.events(opened -> {
                            opened.onClose(() -> ended.set(true));
                            stream.complete(opened);
                        })
                        .now()));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private HttpClient client() {
        return running.vertx.createHttpClient(
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    /** Waits for an event that is sent now on the stream that was opened first. */
    private void requireStreamAlive(CompletableFuture<Void> seen) throws Exception {
        stream.get(1, TimeUnit.MINUTES).offer("", "", "still here");
        seen.get(1, TimeUnit.MINUTES);
        assertThat(ended).isFalse();
    }

    private CompletableFuture<Void> follow(HttpClient client, int port) throws Exception {
        CompletableFuture<Void> seen = new CompletableFuture<>();
        get(client.request(HttpMethod.GET, port, "127.0.0.1", "/events").compose(HttpClientRequest::send))
                .handler(part -> {
                    if (part.toString().contains("still here")) seen.complete(null);
                });
        return seen;
    }

    @Test
    void streamsAboveTheirShare_areRefused_andCancelledOnesCountUntilTheirWorkEnds() throws Exception {
        running.budgetBytes.set(200_000);
        var share = running.streams.memory().subscriptions();
        int port = running.listen(HttpOptions.loopback(0));
        HttpClient client = client();
        var others = share.reserve(20_000);
        List<HttpClientRequest> open = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            open.add(get(client.request(HttpMethod.GET, port, "127.0.0.1", "/never")));
            get(open.get(i).end());
        }

        assertThat(get(open.get(49).response()).statusCode()).isEqualTo(429);
        others.close();
        open.forEach(HttpClientRequest::reset);
        // The server handles the frames of a connection in order, so any response shows that it has seen the resets.
        get(client.request(HttpMethod.GET, port, "127.0.0.1", "/missing").compose(HttpClientRequest::send));
        // The connection itself counts in the same pool.
        long connectionBytes = 17 << 10;
        assertThat(share.used()).isGreaterThan(connectionBytes + 10_000);
        pending.complete(Reply.empty(204));
        await().untilAsserted(() -> assertThat(share.used()).isEqualTo(connectionBytes));
        requireStreamAlive(follow(client, port));
    }

    @Test
    void slowUpload_endsAlone() throws Exception {
        int port = running.listen(
                HttpOptions.loopback(0).withTimeouts(HttpTimeouts.usual().withBody(Duration.ofMillis(200))));
        HttpClient client = client();
        CompletableFuture<Void> seen = follow(client, port);

        HttpClientRequest slow = get(client.request(HttpMethod.PUT, port, "127.0.0.1", "/text"));
        slow.setChunked(true).write(Buffer.buffer("x"));

        assertThat(get(slow.response()).statusCode()).isEqualTo(408);
        requireStreamAlive(seen);
    }

    @Test
    void manyCancelledRequests_endAlone() throws Exception {
        int port = running.listen(HttpOptions.loopback(0));
        HttpClient client = client();
        CompletableFuture<Void> seen = follow(client, port);

        for (int i = 0; i < CANCELLED; i++) {
            HttpClientRequest request = get(client.request(HttpMethod.GET, port, "127.0.0.1", "/never"));
            request.response().onFailure(cancelled -> {});
            get(request.end());
            request.reset(8);
        }

        requireStreamAlive(seen);
    }
}

package dev.attune.services.files.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.Authorizer;
import dev.attune.http.HttpListener;
import dev.attune.http.HttpOptions;
import dev.attune.http.Json;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.model.Bytes;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.instances.subscribe.routes.Follower;
import dev.attune.services.instances.subscribe.routes.SseRoutes;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishRoutes;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Files and subscriptions over a real socket. */
@Timeout(60)
final class FileHttpTest {
    private static final String FILE = "/api/v1/envs/prod/apps/orders/files/application.yaml";
    private static final String SUBSCRIBE = "/api/v1/envs/prod/apps/orders/subscribe";

    private final Vertx vertx = Vertx.vertx();
    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private RestClient anonymous;
    private RestClient client;

    @BeforeEach
    void listen() {
        Authorizer authorizer = token -> CompletableFuture.completedFuture(
                token.isPresent()
                        ? new Principal("ada", Optional.of(Role.parse(token.get())), "t")
                        : Principal.ANONYMOUS);
        RouteTable table = new RouteTable();
        FileServices files = FileServices.create(keyspace, Clock.systemUTC());
        new FileRoutes(files.reader()).mount(table);
        new PublishRoutes(files.publisher(), files.reader()).mount(table);
        new SseRoutes(new SharedSubscriptions(keyspace, workers), (caller, spec, names, peer) -> Follower.NOBODY)
                .mount(table);
        int port = new HttpListener(vertx, table, authorizer, new LiveStreams())
                .listen(HttpOptions.loopback(0))
                .join();
        anonymous = RestClient.ofPort(port).withHttp2();
        client = anonymous.withToken("publisher");
    }

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
        keyspace.close();
        workers.shutdownNow();
    }

    @Test
    void file_isPutReadListedComparedRolledBackAndDeleted() throws Exception {
        HttpResponse<String> first = client.send("PUT", FILE + "?message=first", "a: 1\nb: 1\n");
        assertThat(first.statusCode()).isEqualTo(201);
        assertThat(json(first).path("release").asInt()).isEqualTo(1);
        assertThat(json(first).path("author").asString()).isEqualTo("ada");
        assertThat(first.headers().firstValue("ETag")).contains("\"1\"");
        assertThat(client.send("PUT", FILE, "a: 1\nb: 1\n").statusCode()).isEqualTo(200);
        assertThat(client.send("PUT", FILE, "a: 2\nb: 1\n").statusCode()).isEqualTo(201);

        HttpResponse<String> text = client.get(FILE);
        assertThat(text.body()).isEqualTo("a: 2\nb: 1\n");
        assertThat(text.headers().firstValue("Attune-Release")).contains("2");
        assertThat(client.get(FILE + "?release=1").body()).isEqualTo("a: 1\nb: 1\n");
        JsonNode view = json(client.withHeader("Accept", "application/json").get(FILE));
        assertThat(view.path("keys").path("a").asString()).isEqualTo("2");
        JsonNode brief = json(client.withHeader("Accept", "application/json").get(FILE + "?brief=true"));
        assertThat(brief.path("release").asInt()).isEqualTo(2);
        assertThat(brief.propertyNames()).doesNotContain("text", "keys");

        JsonNode diff = json(client.get(FILE + "/diff?from=1&to=2"));
        assertThat(diff.path("keys").toString()).isEqualTo("[{\"key\":\"a\",\"before\":\"1\",\"after\":\"2\"}]");
        assertThat(diff.path("lines")).hasSize(3);
        JsonNode list = json(client.get("/api/v1/envs/prod/apps/orders/files"));
        assertThat(list.path("files").path(0).path("release").asInt()).isEqualTo(2);

        JsonNode back = json(client.send("POST", FILE + "/rollback?to=1", ""));
        assertThat(back.path("kind").asString()).isEqualTo("ROLLBACK");
        JsonNode history = json(client.get(FILE + "/releases"));
        assertThat(history.path("releases")).hasSize(3);
        assertThat(client.send("DELETE", FILE, "").statusCode()).isEqualTo(204);
        assertThat(client.get(FILE).statusCode()).isEqualTo(404);
        assertThat(json(client.get("/api/v1/envs")).path("environments").path(0).asString())
                .isEqualTo("prod");
        assertThat(json(client.get("/api/v1/envs/prod/apps"))
                        .path("applications")
                        .path(0)
                        .asString())
                .isEqualTo("orders");
    }

    private int put(String text, String condition, String value) throws Exception {
        return client.withHeader(condition, value).send("PUT", FILE, text).statusCode();
    }

    @Test
    void conditions_areHeldAgainstTheCurrentRelease() throws Exception {
        assertThat(put("a: 1\n", "If-Match", "*")).as("nothing is there").isEqualTo(412);
        assertThat(put("a: 1\n", "If-None-Match", "*")).isEqualTo(201);
        assertThat(put("a: 2\n", "If-None-Match", "*")).isEqualTo(409);

        assertThat(put("a: 2\n", "If-Match", "*")).isEqualTo(201);
        assertThat(put("a: 3\n", "If-Match", "\"1\", \"2\"")).isEqualTo(201);
        assertThat(put("a: 4\n", "If-Match", "\"1\", \"2\"")).isEqualTo(412);
        assertThat(put("a: 4\n", "If-Match", "W/\"3\"")).as("a weak tag").isEqualTo(412);
        assertThat(put("a: 4\n", "If-None-Match", "\"3\"")).isEqualTo(412);
        assertThat(put("a: 4\n", "If-Match", "three")).isEqualTo(400);
        assertThat(client.get(FILE).body()).isEqualTo("a: 3\n");
    }

    @Test
    void oneLineSentAsAForm_isReleased_withAWarning() throws Exception {
        HttpResponse<String> oneLine = putForm(FILE, "pool.size: 12");

        assertThat(oneLine.statusCode()).isEqualTo(201);
        assertThat(json(oneLine).path("warning").asString()).contains("--data-binary");
        assertThat(client.get(FILE).body()).isEqualTo("pool.size: 12");
        assertThat(json(putForm(FILE, "a: 1\nb: 2\n")).has("warning")).isFalse();
        assertThat(json(putForm(FILE + "/keys/a", "2")).has("warning")).isFalse();
        assertThat(json(putForm(FILE + "/keys/a", "-----BEGIN KEY-----abc")).has("warning"))
                .isTrue();
    }

    @Test
    void oversizedUploadOnASlowLine_getsItsRefusalOverHttp2() throws Exception {
        assertThat(client.get(FILE).version()).isEqualTo(HttpClient.Version.HTTP_2);
        int parts = 20;
        byte[] part = new byte[FileService.TEXT_BYTES_MAX / 8];
        Iterable<byte[]> slowly = () -> Stream.generate(() -> {
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                    return part;
                })
                .limit(parts)
                .iterator();
        var body = HttpRequest.BodyPublishers.fromPublisher(
                HttpRequest.BodyPublishers.ofByteArrays(slowly), (long) parts * part.length);

        assertThat(client.send("PUT", FILE, body, HttpResponse.BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(413);
    }

    private HttpResponse<String> putForm(String path, String body) throws Exception {
        return client.withHeader("Content-Type", "application/x-www-form-urlencoded")
                .send("PUT", path, body);
    }

    @Test
    void whatIsWrong_isRefusedWithAProblem() throws Exception {
        client.send("PUT", FILE, "a: 1\n");

        HttpResponse<String> invalid = client.send("PUT", FILE, "a: 1\na: 2\n");
        assertThat(invalid.statusCode()).isEqualTo(400);
        assertThat(json(invalid).path("detail").asString()).startsWith("line 2, column 1");
        HttpResponse<String> stale = client.withHeader("If-Match", "\"7\"").send("PUT", FILE, "a: 3\n");
        assertThat(stale.statusCode()).isEqualTo(409);
        assertThat(json(stale).path("code").asString()).isEqualTo("CONFLICT");
        assertThat(client.send("PUT", FILE, "#".repeat(FileService.TEXT_BYTES_MAX + 1))
                        .statusCode())
                .isEqualTo(413);
        assertThat(client.get(FILE + "?release=9").statusCode()).isEqualTo(404);
        assertThat(client.get("/api/v1/envs/prod/apps/or%20ders/files/a").statusCode())
                .isEqualTo(400);
        assertThat(anonymous.get(FILE).statusCode()).isEqualTo(401);
        assertThat(anonymous.withToken("reader").send("PUT", FILE, "a: 3\n").statusCode())
                .isEqualTo(403);
    }

    @Test
    void eventStream_startsCompleteTellsChangesAndResumesById() throws Exception {
        client.send("PUT", FILE, "a: 1\n");
        String id;
        try (Events events = subscribe(client)) {
            Event first = events.next();
            assertThat(first.name).isEqualTo("config");
            assertThat(first.data.path("complete").asBoolean()).isTrue();
            assertThat(first.data.path("files").path(0).path("keys").path("a").asString())
                    .isEqualTo("1");
            client.send("PUT", FILE, "a: 2\n");
            Event second = events.next();
            assertThat(second.name).isEqualTo("change");
            assertThat(second.data.path("files").path(0).path("text").asString())
                    .isEqualTo("a: 2\n");
            id = second.id;
            assertThat(second.data.path("revision").asString()).isEqualTo(id);
        }
        client.send("PUT", "/api/v1/envs/prod/apps/orders/files/other", "x=1\n");

        try (Events events = subscribe(client.withHeader("Last-Event-ID", id))) {
            Event resumed = events.next();
            assertThat(resumed.name).isEqualTo("change");
            assertThat(resumed.data.path("files")).hasSize(1);
            assertThat(resumed.data.path("files").path(0).path("file").asString())
                    .isEqualTo("other");
        }
    }

    private static Events subscribe(RestClient subscriber) throws Exception {
        return new Events(subscriber
                .get(SUBSCRIBE, HttpResponse.BodyHandlers.ofInputStream())
                .body());
    }

    private static JsonNode json(HttpResponse<String> response) {
        return Json.tree(Bytes.utf8(response.body()));
    }

    /** One server-sent event. */
    private record Event(String id, String name, JsonNode data) {}

    /** Reads events off a response. */
    private static final class Events implements AutoCloseable {
        private final InputStream body;
        private final BufferedReader lines;

        Events(InputStream body) {
            this.body = body;
            this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        }

        Event next() throws IOException {
            String id = "";
            String name = "";
            StringBuilder data = new StringBuilder();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("id: ")) id = line.substring(4);
                else if (line.startsWith("event: ")) name = line.substring(7);
                else if (line.startsWith("data: ")) data.append(line.substring(6));
                else if (line.isEmpty() && data.length() > 0)
                    return new Event(id, name, Json.tree(Bytes.utf8(data.toString())));
            }
            throw new IOException("the stream ended");
        }

        @Override
        public void close() throws IOException {
            body.close();
        }
    }
}

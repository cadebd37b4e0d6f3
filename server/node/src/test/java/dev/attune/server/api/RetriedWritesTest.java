package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A request id names one write of files. */
final class RetriedWritesTest extends OrdersOnNode {
    private static final String FILE = "app.properties";
    private static final String ID = "Attune-Request-Id";

    private final AtomicInteger environments = new AtomicInteger();

    /** A request that has the same id each time. */
    private Callable<HttpResponse<String>> request(String method, String path, String body, String... headers) {
        String[] all = Stream.concat(Stream.of(ID, UUID.randomUUID().toString()), Stream.of(headers))
                .toArray(String[]::new);
        return () -> node.call(method, path, node.administrator(), body, all);
    }

    private String createEnvironment() throws Exception {
        String environment = "e" + environments.incrementAndGet();
        put(environment, FILE, "v=a\n");
        put(environment, FILE, "v=b\nw=1\n");
        return environment;
    }

    private String read(String environment) throws Exception {
        return call("GET", path(environment, FILE), "").body();
    }

    private List<String> listWrites(String environment) throws Exception {
        return callOk("GET", "/api/v1/envs/" + environment + "/history", "")
                .get("writes")
                .valueStream()
                .map(each -> each.get("revision").asString())
                .toList();
    }

    private static String number(HttpResponse<String> response) {
        assertThat(response.headers().allValues("Attune-Write"))
                .as(response.body())
                .hasSize(1);
        return response.headers().firstValue("Attune-Write").orElseThrow();
    }

    private static void assertSame(HttpResponse<String> retry, HttpResponse<String> first) {
        assertThat(retry.statusCode()).as(retry.body()).isEqualTo(first.statusCode());
        assertThat(json(retry)).isEqualTo(json(first));
        assertThat(number(retry)).isEqualTo(number(first));
        for (String header : List.of("ETag", "Attune-Revision", "Attune-Delivery"))
            assertThat(retry.headers().allValues(header))
                    .as(header)
                    .isEqualTo(first.headers().allValues(header));
    }

    private static void assertFails(HttpResponse<String> response, String code, String detail) {
        assertThat(json(response).path("code").asString("")).as(response.body()).isEqualTo(code);
        assertThat(json(response).get("detail").asString()).contains(detail);
    }

    private static String expand(String text, String environment, String write, String change) {
        return text.replace("FILE", path(environment, FILE))
                .replace("ENV", "/api/v1/envs/" + environment)
                .replace("WRITE", write)
                .replace("CHANGE", change)
                .replace('\'', '"');
    }

    @DisplayName("G4: a retry gets the first response, and leaves a later write alone")
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PUT    | FILE                        | v=c
            PUT    | FILE/keys/v                 | c
            PUT    | FILE/keys/v?allOverlays     | c
            DELETE | FILE/keys/v                 | ``
            POST   | FILE/keys                   | {'edits': [{'key': 'v', 'value': 'c'}]}
            POST   | FILE/rollback?to=1          | ``
            DELETE | FILE                        | ``
            PUT    | FILE/gray/new               | {'text': 'v=c', 'labels': {'a': 'c'}}
            PUT    | FILE/gray/rule              | {'labels': {'a': 'c'}}
            DELETE | FILE/gray/rule              | ``
            POST   | FILE/gray/rule/promote      | ``
            POST   | ENV/undo?write=WRITE        | ``
            POST   | ENV/changes/CHANGE/release  | ``
            POST   | ENV/changes/CHANGE/rollback | ``
            """)
    void retry_changesNothing(String method, String target, String body) throws Exception {
        String environment = createEnvironment();
        String change = target.contains("CHANGE") ? submitChange(environment) : "";
        if (target.endsWith("CHANGE/rollback"))
            callOk("POST", expand("ENV/changes/CHANGE/release", environment, "", change), "");
        if (target.contains("/rule"))
            callOk("PUT", path(environment, FILE) + "/gray/rule", "{\"text\": \"v=g\", \"labels\": {\"a\": \"b\"}}");
        String write = listWrites(environment).getFirst();
        var request = request(method, expand(target, environment, write, change), body.replace('\'', '"'));
        HttpResponse<String> first = request.call();
        callOk("PUT", path(environment, FILE), "v=d\n");
        List<String> writes = listWrites(environment);

        assertSame(request.call(), first);
        assertThat(read(environment)).isEqualTo("v=d\n");
        assertThat(listWrites(environment)).isEqualTo(writes);
    }

    private String submitChange(String environment) throws Exception {
        String changes = "/api/v1/envs/" + environment + "/changes";
        String body =
                "{'message': 'm', 'edits': [{'application': 'orders', 'file': 'app.properties', 'base': 2, 'text': 'v=c'}]}";
        String id = callOk("POST", changes, body.replace('\'', '"')).get("id").asString();
        callOk("POST", changes + "/" + id + "/submit", "");
        return id;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ENV/rollouts               | {'files': [{'application': 'orders', 'file': 'app.properties', 'set': {'v': 'c'}}]}
            ENV/changes/CHANGE/rollout | {'strategy': 'atomic'}
            """)
    void retriedRollout_isTheFirstOne(String target, String body) throws Exception {
        String environment = createEnvironment();
        var request =
                request("POST", expand(target, environment, "", submitChange(environment)), body.replace('\'', '"'));
        HttpResponse<String> first = request.call();
        assertThat(first.statusCode()).as(first.body()).isEqualTo(201);
        ended(environment, json(first).get("number").asLong());
        put(environment, FILE, "v=d\n");

        HttpResponse<String> retry = request.call();
        assertThat(retry.statusCode()).as(retry.body()).isEqualTo(201);
        assertThat(json(retry).get("number")).isEqualTo(json(first).get("number"));
        assertThat(number(retry)).isEqualTo(number(first));
        assertThat(read(environment)).isEqualTo("v=d\n");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST | ENV/promote                                              | {'from': 'OTHER', 'mode': 'release'}
            POST | ENV/sources/git/changes                                  | {'message': 'm', 'release': true, 'retry': false, 'files': [{'path': 'orders/default/new.properties', 'base64': 'dj1j'}]}
            PUT  | ENV/apps/orders/tune/pins/v?value=c&file=app.properties | ``
            """)
    void retry_whoseBodyIsNotStored_namesItsWrite(String method, String target, String body) throws Exception {
        String other = createEnvironment();
        put(other, "new.properties", "v=c\n");
        String environment = createEnvironment();
        var request = request(
                method,
                expand(target, environment, "", ""),
                body.replace("OTHER", other).replace('\'', '"'));
        String write = number(request.call());
        put(environment, FILE, "v=d\n");
        call("DELETE", path(environment, "new.properties"), "");
        List<String> writes = listWrites(environment);

        assertFails(request.call(), "ALREADY_APPLIED", "as write " + write + ".");
        assertThat(listWrites(environment)).isEqualTo(writes);
    }

    @Test
    void retryWithIfMatch_isNoConflict() throws Exception {
        var request = request("PUT", path(createEnvironment(), FILE), "v=c\n", "If-Match", "\"2\"");
        HttpResponse<String> first = request.call();

        assertThat(first.statusCode()).isEqualTo(201);
        assertSame(request.call(), first);
    }

    @Test
    void concurrentAttempts_writeOnce() throws Exception {
        String environment = createEnvironment();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int round = 0; round < 5; round++) {
                var request = round % 2 == 0
                        ? request("PUT", path(environment, FILE), "v=" + round + "\n")
                        : request("PUT", path(environment, FILE) + "/gray/r" + round, "{\"text\": \"v=g\"}");
                int before = listWrites(environment).size();
                List<Future<HttpResponse<String>>> attempts = new ArrayList<>();
                for (int i = 0; i < 6; i++) attempts.add(threads.submit(request));
                for (var each : attempts)
                    assertSame(each.get(), attempts.getFirst().get());
                assertThat(listWrites(environment)).hasSize(before + 1);
            }
        }
    }

    @Test
    void retryDuringTheDelivery_followsTheWrite() throws Exception {
        String environment = createEnvironment();
        CompletableFuture<Boolean> applying = new CompletableFuture<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (SdkFleet fleet = fleet(environment, 1);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            participate(fleet, () -> {
                applying.complete(true);
                done.join();
            });
            var request = request("PUT", path(environment, FILE), "v=c\n");
            Future<HttpResponse<String>> first = threads.submit(request);
            HttpResponse<String> retry;
            try {
                applying.get();
                retry = retryUntilKnown(request);
            } finally {
                done.complete(true);
            }

            assertThat(retry.statusCode()).as(retry.body()).isEqualTo(202);
            assertThat(retry.headers().firstValue("Attune-Rollout")).hasValue(environment + "/1");
            assertThat(number(retry)).isEqualTo(number(first.get()));
            ended(environment, 1);
            assertThat(request.call().statusCode()).isEqualTo(201);
            assertThat(listWrites(environment)).hasSize(3);
        }
    }

    private static HttpResponse<String> retryUntilKnown(Callable<HttpResponse<String>> request) {
        return await().atMost(Duration.ofMinutes(1)).until(request, each -> each.statusCode() != 504);
    }

    @Test
    void checkedWrite_keepsItsDeliveryStatus() throws Exception {
        String environment = createEnvironment();
        try (SdkFleet fleet = fleet(environment, 1)) {
            var request = request("PUT", path(environment, FILE), "v=c\n");
            HttpResponse<String> first = request.call();
            if (first.statusCode() == 202) ended(environment, 1);

            HttpResponse<String> retry = request.call();
            assertThat(retry.statusCode()).isEqualTo(201);
            assertThat(retry.headers().firstValue("Attune-Delivery").orElseThrow())
                    .contains("1 of 1");
            assertThat(fleet.values("v")).containsExactly("c");
        }
    }

    @Test
    void undoneWrite_isNotReleasedAgain() throws Exception {
        String environment = createEnvironment();
        AtomicInteger applied = new AtomicInteger();
        try (SdkFleet fleet = fleet(environment, 1)) {
            participate(fleet, () -> {
                if (applied.incrementAndGet() == 1) throw new IllegalStateException("no connection");
            });
            var request = request("PUT", path(environment, FILE), "v=c\n");
            if (request.call().statusCode() == 202) ended(environment, 1);

            assertFails(request.call(), "FAILED_PRECONDITION", "The write was undone: ");
            assertThat(read(environment)).startsWith("v=b");
            assertThat(listWrites(environment)).hasSize(3);
        }
    }

    @Test
    void refusedWrite_isNotVotedOnAgain() throws Exception {
        String environment = createEnvironment();
        AtomicInteger votes = new AtomicInteger();
        try (SdkFleet fleet = fleet(environment, 1)) {
            fleet.config(0).participate(new ConfigParticipant() {
                @Override
                public Optional<String> prepare(ConfigChange change) {
                    return votes.incrementAndGet() == 1 ? Optional.of("not now") : Optional.empty();
                }

                @Override
                public void apply(ConfigChange change) {}
            });
            var request = request("PUT", path(environment, FILE), "v=c\n");
            assertFails(request.call(), "FAILED_PRECONDITION", "not now");

            assertFails(request.call(), "FAILED_PRECONDITION", "Nothing was published: ");
            assertFails(request.call(), "FAILED_PRECONDITION", "not now");
            assertThat(votes).hasValue(1);
        }
    }

    @Test
    void stoppedRollout_isNotStartedAgain() throws Exception {
        String environment = createEnvironment();
        String rollouts = "/api/v1/envs/" + environment + "/rollouts";
        try (SdkFleet fleet = fleet(environment, 2)) {
            var request = request("POST", rollouts, """
                    {"strategy": "progressive", "stages": [{"count": 1, "seconds": 600}],
                     "files": [{"application": "orders", "file": "app.properties", "set": {"v": "c"}}]}""");
            assertThat(request.call().statusCode()).isEqualTo(201);
            await().until(() -> fleet.values("v").size() == 2);
            assertThat(json(request.call()).get("number").asLong()).isOne();
            callOk("POST", rollouts + "/1/abort?message=wrong", "");
            ended(environment, 1);

            assertFails(request.call(), "FAILED_PRECONDITION", "wrong");
            assertThat(callOk("GET", rollouts, "").get("rollouts")).hasSize(1);
        }
    }

    private static void participate(SdkFleet fleet, Runnable onApply) {
        fleet.config(0).participate(new ConfigParticipant() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                return Optional.empty();
            }

            @Override
            public void apply(ConfigChange change) {
                onApply.run();
            }
        });
    }

    @Test
    void sameId_neverGetsTheOutcomeOfAnotherRequestOrCaller() throws Exception {
        String environment = createEnvironment();
        String file = path(environment, FILE);
        String one = node.token("publisher");
        String namesake = node.token("publisher");
        String write = number(node.call("PUT", file, one, "v=c\n", ID, "7f-1"));

        String used = "already used for write " + write;
        assertFails(node.call("PUT", file, one, "v=d\n", ID, "7f-1"), "INVALID_ARGUMENT", used);
        assertFails(node.call("PUT", file + "?message=m", one, "v=c\n", ID, "7f-1"), "INVALID_ARGUMENT", used);
        assertFails(node.call("PUT", file, one, "v=c\n", ID, "7f-1", "If-Match", "\"3\""), "INVALID_ARGUMENT", used);
        assertFails(node.call("DELETE", file, one, "", ID, "7f-1"), "INVALID_ARGUMENT", used);
        put(environment, FILE, "v=d\n");
        assertThat(number(node.call("PUT", file, namesake, "v=c\n", ID, "7f-1")))
                .isNotEqualTo(write);
        assertThat(read(environment)).isEqualTo("v=c\n");
    }

    @Test
    void requestThatStoredNothing_runsAgain() throws Exception {
        String environment = createEnvironment();
        var request = request("PUT", path(environment, FILE), "v=c\n", "If-Match", "\"3\"");
        assertFails(request.call(), "CONFLICT", "");
        put(environment, FILE, "v=d\n");

        assertThat(request.call().statusCode()).isEqualTo(201);
        assertThat(read(environment)).isEqualTo("v=c\n");
    }

    @Test
    void openApi_declaresTheIdForWritesOfFiles() throws Exception {
        JsonNode paths =
                Json.tree(Bytes.utf8(call("GET", "/openapi.json", "").body())).get("paths");

        for (String path : List.of("rollouts", "promote", "undo", "sources/{source}/changes"))
            assertThat(paths.get("/api/v1/envs/{env}/" + path)
                            .at("/post/parameters")
                            .toString())
                    .contains(ID);
    }
}

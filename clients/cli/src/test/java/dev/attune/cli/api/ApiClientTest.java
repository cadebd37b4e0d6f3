package dev.attune.cli.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that begin well and do not end so. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ApiClientTest {
    private static final byte[] LARGE = new byte[3_000_000];

    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        new Random(1).nextBytes(LARGE);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/large", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(LARGE);
            exchange.close();
        });
        server.createContext("/api/v1/frozen", ApiClientTest::begin);
        server.createContext("/api/v1/cut", exchange -> {
            begin(exchange);
            throw new IOException("the server drops the connection for this");
        });
        server.start();
    }

    private static void begin(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 100);
        exchange.getResponseBody().write('{');
        exchange.getResponseBody().flush();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ApiClient client(int timeoutSeconds) {
        return new ApiClient(connect(timeoutSeconds));
    }

    private Connection connect(int timeoutSeconds) {
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new Connection(List.of(address), null, "", null, Duration.ofSeconds(timeoutSeconds));
    }

    @Test
    void largeAnswer_arrivesWhole() {
        assertThat(client(20).bytes(ApiRequest.getBytes(ApiPath.of("large")))).isEqualTo(LARGE);
    }

    @Test
    void severalWrites_areAllNamed_alsoIfAProxyHasJoinedTheirHeaders() {
        List<String> messages = new CopyOnWriteArrayList<>();
        server.createContext("/api/v1/rotate", exchange -> {
            exchange.getResponseHeaders().put("Attune-Write", List.of("7, 9", "12"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        ApiClient client = new ApiClient(connect(20), messages::add);

        client.call(ApiRequest.of("POST", ApiPath.of("rotate")));

        assertThat(messages).containsExactly("stored as write 7", "stored as write 9", "stored as write 12");
        assertThat(client.nameRollout("prod", 3)).isEqualTo("prod 3");
    }

    @Test
    void queuedWrite_isRecognizedByItsHeader() {
        String detail = "Wait (rollout 1)";
        List<String> messages = new CopyOnWriteArrayList<>();
        server.createContext("/api/v1/queued", exchange -> {
            exchange.getResponseHeaders().add(ProtectedWrites.QUEUED_HEADER, "true");
            exchange.sendResponseHeaders(messages.isEmpty() ? 429 : 200, 0);
            String problem =
                    "{'type':'','title':'','status':429,'detail':'%s','code':'OVERLOADED','next':'','retry':''}";
            exchange.getResponseBody()
                    .write(problem.replace('\'', '"').formatted(detail).getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });

        new ApiClient(connect(20), messages::add).call(ApiRequest.of("DELETE", ApiPath.of("queued")));

        assertThat(messages).containsExactly("waiting: " + detail);
    }

    @ParameterizedTest
    @CsvSource({"full, 1", "free, 1", "full full, 1", "full down, 1", "full learner, 1", "free free, 1", "free full, 2"
    })
    void noSpace_failsAtOnce_ifNoOtherLeaderCanTakeTheWrite(String members, int expected) {
        AtomicInteger attempts = refuseForLackOfSpace(members);

        assertThatThrownBy(() -> client(20).call(ApiRequest.of("DELETE", ApiPath.of("full"))))
                .hasFieldOrPropertyWithValue("code", ErrorCode.NO_SPACE)
                .hasMessage("Free some space");
        assertThat(attempts).hasValue(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"full full free", "full electing electing"})
    void noSpace_isRetried_whileTheLeaderHandsOver(String members) {
        AtomicInteger attempts = refuseForLackOfSpace(members);

        client(20).call(ApiRequest.of("DELETE", ApiPath.of("full")));

        assertThat(attempts).hasValue(4);
    }

    @Test
    void noSpace_isRetriedBriefly_ifTheMembersAreHidden() {
        AtomicInteger attempts = new AtomicInteger();
        server.createContext("/", exchange -> {
            boolean isWrite = exchange.getRequestMethod().equals("DELETE");
            if (isWrite) attempts.incrementAndGet();
            exchange.sendResponseHeaders(isWrite ? 507 : 403, 0);
            if (isWrite) exchange.getResponseBody().write("{\"code\":\"NO_SPACE\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });

        assertThatThrownBy(() -> client(25).call(ApiRequest.of("DELETE", ApiPath.of("full"))))
                .hasFieldOrPropertyWithValue("code", ErrorCode.NO_SPACE);
        assertThat(attempts).hasValue(41);
    }

    /** Refuses three attempts. The first member is the leader. */
    private AtomicInteger refuseForLackOfSpace(String members) {
        List<String> reports = new ArrayList<>();
        for (String each : members.split(" ", -1))
            reports.add("{'id':'n%s','kind':'%s','leader':%s%s%s}"
                    .formatted(
                            reports.size(),
                            each.equals("learner") ? each : "voter",
                            reports.isEmpty(),
                            each.equals("down") ? "" : ",'appliedIndex':1",
                            switch (each) {
                                case "full" -> ",'diskFull':true";
                                case "electing" -> ",'notReady':'no leader'";
                                default -> "";
                            })
                    .replace('\'', '"'));
        serveJson("/api/v1/cluster/members", "{\"members\":" + reports + "}");
        AtomicInteger attempts = new AtomicInteger();
        server.createContext("/api/v1/full", exchange -> {
            exchange.sendResponseHeaders(attempts.incrementAndGet() <= 3 ? 507 : 200, 0);
            exchange.getResponseBody()
                    .write("{\"code\":\"NO_SPACE\",\"detail\":\"Free some space\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        return attempts;
    }

    @Test
    void instanceThatLeftDuringAWrite_isNotCounted_unlikeALostOne() {
        String rollout = """
                {"number": 1, "environment": "prod", "phase": "COMMITTED", "step": 3, "stage": 0, "paused": false,
                 "ended": true, "reason": "", "author": "ann", "message": "", "targets": 5, "created": "", "moved": "",
                 "strategy": "checked", "files": [], "states": {"APPLIED": 3, "LOST": 2}, "left": 1}
                """;
        serveJson("/api/v1/envs/prod/rollouts/1", rollout);
        serveJson("/api/v1/envs/prod/rollouts/1/instances", "{\"count\": 0, \"instances\": [], \"revision\": 1}");

        assertThat(RunningWrite.await(client(20), "prod/1", message -> {})).isEqualTo("applied on 3 of 4 instances");
    }

    @Test
    void metricsThatCannotBeRead_areNamedOnce_whileTheWriteIsTested() {
        String rollout = """
                {"number": 1, "environment": "prod", "phase": "%s", "step": 3, "stage": 1, "paused": false,
                 "ended": %s, "reason": "", "author": "ann", "message": "", "targets": 4, "created": "", "moved": "",
                 "strategy": "progressive", "onInconclusive": "proceed", "stages": [{"seconds": 90, "judged": true}],
                 "files": [], "states": {"APPLIED": 2},
                 "judged": [{"step": 3, "stage": 1, "judgement": "UNDECIDED", "reason": "", "at": "", "changed": "",
                   "applications": [
                     {"application": "cart", "verdict": "INCONCLUSIVE", "reason": "too early for Prometheus", "canaries": [], "baseline": [],
                      "guards": []},
                     {"application": "shop", "verdict": "INCONCLUSIVE", "reason": "Prometheus is unreachable",
                      "gap": "Prometheus is unreachable",
                      "canaries": [], "baseline": [], "guards": []}]}]}
                """;
        AtomicInteger polls = new AtomicInteger();
        serveJson(
                "/api/v1/envs/prod/rollouts/1",
                () -> polls.incrementAndGet() < 3
                        ? rollout.formatted("STAGE", false)
                        : rollout.formatted("COMMITTED", true));
        serveJson("/api/v1/envs/prod/rollouts/1/instances", "{\"count\": 0, \"instances\": [], \"revision\": 1}");
        List<String> messages = new CopyOnWriteArrayList<>();

        RunningWrite.await(client(20), "prod/1", messages::add);

        assertThat(messages)
                .filteredOn(each -> each.startsWith("warning: "))
                .containsExactly("warning: the canary cannot judge shop at present: Prometheus is unreachable");
    }

    private void serveJson(String path, String json) {
        serveJson(path, () -> json);
    }

    private void serveJson(String path, Supplier<String> json) {
        server.createContext(path, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.get().getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
    }

    @Test
    void serverFreezesHalfway_theReadEnds() {
        assertThatThrownBy(() -> client(1).get(ApiPath.of("frozen")))
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessage("the request timed out");
    }

    @Test
    void serverSendsNoHeaders_theOutcomeOfAChangeIsUnknown() {
        server.createContext("/api/v1/silent", _ -> {});

        assertThatThrownBy(() -> client(1).call(ApiRequest.of("DELETE", ApiPath.of("silent"))))
                .hasMessage("the request timed out; the change may or may not have happened");
    }

    /** From JDK 26 on, the timeout of a request would end this response. */
    @Test
    void steadyResponse_mayTakeLongerThanTheTimeout() throws IOException {
        server.createContext("/api/v1/steady", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            for (int i = 0; i < 25; i++) {
                exchange.getResponseBody().write('.');
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            exchange.close();
        });

        HttpResponse<InputStream> response = client(2).send(ApiRequest.get(ApiPath.of("steady")));

        assertThat(response.body().readAllBytes()).hasSize(25);
        assertThat(response.request().timeout()).isEmpty();
    }

    @Test
    void connectionBreaksHalfway_theOutcomeOfAChangeIsUnknown() {
        assertThatThrownBy(() -> client(20).call(ApiRequest.of("DELETE", ApiPath.of("cut"))))
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUTCOME_UNKNOWN))
                .hasMessageContaining("the connection broke");
    }
}

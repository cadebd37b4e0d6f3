package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.signal.Signals;
import dev.attune.consensus.MemberId;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.server.options.NodeOptions;
import dev.attune.signals.series.Steps;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Guarded rollouts of a real node to instances of the SDK, with a metric step of half a
 * second. Each instance is another 10 % slower or faster, and its latency has 3 % of noise.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
final class GuardedRolloutTest {
    private static final int INSTANCES = 6;
    private static final long SEED = 20260731L;

    private AttuneNode node;
    private String administrator;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        node = AttuneNode.start(
                NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0),
                List.of(),
                new Steps(500),
                cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        administrator = Files.readString(node.tokenFile()).strip();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private JsonNode call(String method, String path, String body, int... expected) throws Exception {
        HttpResponse<byte[]> response = RestClient.of("127.0.0.1:" + node.apiPort())
                .withToken(administrator)
                .send(method, path, body.getBytes(StandardCharsets.UTF_8), HttpResponse.BodyHandlers.ofByteArray());
        assertThat(response.statusCode())
                .as(new String(response.body(), StandardCharsets.UTF_8))
                .isIn(java.util.Arrays.stream(expected).boxed().toList());
        return Json.tree(Bytes.wrap(response.body()));
    }

    /** Instances whose behaviour is their configuration. */
    private final class Fleet implements AutoCloseable {
        private final String application;
        private final Map<AttuneClient, Config> clients = new LinkedHashMap<>();

        Fleet(String application) throws Exception {
            this.application = application;
            call("PUT", "/api/v1/envs/prod/apps/" + application + "/files/app.properties", "slower=1\n", 201);
            for (int i = 0; i < INSTANCES; i++) add(i);
        }

        private void add(int index) {
            AttuneClient client = AttuneClient.builder()
                    .endpoints("127.0.0.1:" + node.apiPort())
                    .token(administrator)
                    .snapshotDirectory(null)
                    .signalInterval(Duration.ofMillis(500))
                    .build();
            Config config = client.config(InstanceSpec.of("i" + index, "prod", application));
            clients.put(client, config);
            Signals signals = config.signals();
            Random random = new Random(SEED + index);
            double own = 0.9 + 0.2 * index / INSTANCES;
            signals.gauge(
                    "latency", () -> 20 * own * config.getDouble("slower", 1) * (1 + 0.03 * random.nextGaussian()));
            signals.source(to -> {
                signals.counter("requests").increment(400);
                signals.counter("failed").increment(config.getDouble("failing", 0) * 400);
                String code = config.getString("code", "200");
                for (int i = 0; i < 50; i++)
                    signals.timer("rpc", "result", code).record(20, TimeUnit.MILLISECONDS);
                signals.log("INFO", "Served order " + random.nextInt(1_000));
                if (config.getBoolean("broken", false))
                    signals.log("ERROR", "Pool of order " + random.nextInt(1_000) + " is exhausted");
            });
        }

        /** Starts a rollout as soon as enough is known of the time before it, and waits for its end. */
        JsonNode rollOut(String text, String... guards) throws Exception {
            String path = begin(text, guards);
            return await(path, seen -> seen.path("ended").asBoolean());
        }

        /** Closes the client of an instance as soon as one has such a configuration. */
        void stopOne(Predicate<Config> wanted) {
            AttuneClient client = Awaitility.await()
                    .atMost(Duration.ofSeconds(90))
                    .until(
                            () -> clients.entrySet().stream()
                                    .filter(each -> wanted.test(each.getValue()))
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow()
                    .getKey();
            clients.remove(client);
            client.close();
        }

        /** How a rollout stands when it stands so. */
        JsonNode await(String path, Predicate<JsonNode> so) {
            JsonNode[] seen = {Json.object()};
            Awaitility.await()
                    .atMost(Duration.ofSeconds(90))
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> {
                        seen[0] = call("GET", path, "", 200);
                        assertThat(so.test(seen[0])).as(seen[0].toString()).isTrue();
                    });
            return seen[0];
        }

        /** Starts one as soon as enough is known of the time before it; its path. */
        String begin(String text, String... guards) throws Exception {
            String body = Json.object()
                    .put("strategy", "progressive")
                    .put("guards", "{\"guards\":[" + String.join(",", guards) + "]}")
                    .toString();
            String all = body.substring(0, body.length() - 1)
                    + ",\"stages\":[{\"count\":2,\"seconds\":2},{\"count\":3,\"seconds\":2}],\"files\":[{\"application\":\""
                    + application + "\",\"file\":\"app.properties\",\"text\":\"" + text + "\"}]}";
            JsonNode[] started = {Json.object()};
            Awaitility.await()
                    .atMost(Duration.ofSeconds(90))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        started[0] = call("POST", "/api/v1/envs/prod/rollouts", all, 201, 412);
                        assertThat(started[0].path("number").asLong())
                                .as(started[0].toString())
                                .isPositive();
                    });
            return "/api/v1/envs/prod/rollouts/" + started[0].path("number").asLong();
        }

        @Override
        public void close() {
            clients.keySet().forEach(AttuneClient::close);
        }
    }

    private static final String LATENCY =
            "{\"name\":\"latency\",\"expr\":\"avg(latency{}, 0.5s)\",\"margin\":\"10%\",\"critical\":true}";
    private static final String ERRORS = "{\"name\":\"errors\",\"counts\":[\"failed_total{}\",\"requests_total{}\"],"
            + "\"margin\":\"50%\",\"critical\":true}";
    private static final String NEW_ERRORS = "{\"name\":\"new\",\"newErrorTemplate\":true}";

    @Test
    @DisplayName("a release that makes its instances slower by a quarter is found and taken back; nobody asked")
    void slowerRelease_isRolledBack() throws Exception {
        try (Fleet fleet = new Fleet("slow")) {
            JsonNode end = fleet.rollOut("slower=1.25\\n", LATENCY, ERRORS, NEW_ERRORS);
            assertThat(end.path("phase").asString()).as(end.toString()).isEqualTo("ROLLED_BACK");
            assertThat(end.path("reason").asString()).contains("judged: latency");
            JsonNode tile = end.path("judged")
                    .path(0)
                    .path("applications")
                    .path(0)
                    .path("guards")
                    .path(0);
            assertThat(tile.path("verdict").asString()).isEqualTo("REGRESSION");
            assertThat(tile.path("change").asDouble()).isBetween(0.15, 0.35);

            JsonNode again = fleet.rollOut("slower=1.25\\nagain=1\\n", LATENCY, ERRORS, NEW_ERRORS);
            assertThat(again.path("phase").asString())
                    .as("the next one is not judged by what the last did: %s", again)
                    .isEqualTo("ROLLED_BACK");
            assertThat(again.path("reason").asString()).contains("judged: latency");
        }
    }

    @Test
    @OnlyInLongRun
    void aRollout_survivesACanaryAndABaselineInstanceThatShutDown() throws Exception {
        try (Fleet fleet = new Fleet("scaled")) {
            String path = fleet.begin("slower=1\\nround=1\\n", ERRORS);
            fleet.stopOne(config -> config.getInt("round", 0) == 1);
            fleet.stopOne(config -> config.getInt("round", 0) == 0);

            JsonNode end = fleet.await(path, seen -> seen.path("ended").asBoolean());
            assertThat(end.path("phase").asString()).as(end.toString()).isEqualTo("COMMITTED");
        }
    }

    @OnlyInLongRun
    @Test
    void theDefaultGuards_readTheRequestMetricThatAnApplicationNames() throws Exception {
        call("PUT", "/api/v1/envs/prod", "{}", 200);
        String settings = "/api/v1/envs/prod/apps/named/signals/settings";
        call("PUT", settings, "{\"requests\":\"rpc_seconds\"}", 400);
        call("PUT", settings, "{\"requests\":\"rpc_seconds,result\"}", 200);
        try (Fleet fleet = new Fleet("named")) {
            JsonNode end = fleet.rollOut("code=503\\n", "{\"name\":\"errors\",\"http\":\"errors\"}");

            assertThat(end.path("reason").asString()).as(end.toString()).contains("judged: errors");
        }
    }

    @OnlyInLongRun
    @Test
    @DisplayName("a release with a new kind of error is found and taken back")
    void releaseWithNewErrors_isRolledBack() throws Exception {
        try (Fleet fleet = new Fleet("broken")) {
            JsonNode end = fleet.rollOut("slower=1\\nbroken=true\\n", LATENCY, ERRORS, NEW_ERRORS);
            assertThat(end.path("phase").asString()).as(end.toString()).isEqualTo("ROLLED_BACK");
            assertThat(end.path("reason").asString()).contains("new error");

            JsonNode again = fleet.rollOut("slower=1\\nbroken=true\\nagain=1\\n", LATENCY, ERRORS, NEW_ERRORS);
            assertThat(again.path("phase").asString())
                    .as("what only canaries had does not become usual: %s", again)
                    .isEqualTo("ROLLED_BACK");
            assertThat(again.path("reason").asString()).contains("new error");
        }
    }

    @OnlyInLongRun
    @Test
    @DisplayName("a release that fails two in a hundred requests is found and taken back")
    void failingRelease_isRolledBack() throws Exception {
        try (Fleet fleet = new Fleet("failing")) {
            JsonNode end = fleet.rollOut("slower=1\\nfailing=0.02\\n", LATENCY, ERRORS, NEW_ERRORS);
            assertThat(end.path("phase").asString()).as(end.toString()).isEqualTo("ROLLED_BACK");
            assertThat(end.path("reason").asString()).contains("judged: errors");
        }
    }

    @OnlyInLongRun
    @Test
    @DisplayName("a release beside a deployment is left to a person, who is told of it")
    void releaseBesideADeployment_isNotJudged() throws Exception {
        try (Fleet fleet = new Fleet("beside")) {
            call("POST", "/api/v1/envs/prod/apps/beside/deployments", "{\"version\":\"\"}", 400);
            String path = fleet.begin("slower=1.25\\n", LATENCY);
            call("POST", "/api/v1/envs/prod/apps/beside/deployments", "{\"version\":\"2.1\"}", 200);

            JsonNode seen = fleet.await(
                    path,
                    so -> so.path("judged").path(0).path("reason").asString().contains("2.1"));
            assertThat(seen.path("judged").path(0).path("judgement").asString()).isEqualTo("UNDECIDED");
            assertThat(seen.path("judged").path(0).path("reason").asString())
                    .isEqualTo("confounded: changed at the same time: version 2.1 is deployed");
            call("POST", path + "/abort", "", 200, 202);
            fleet.await(path, so -> so.path("ended").asBoolean());
        }
    }

    @Test
    @DisplayName("a release that changes nothing measurable reaches everyone, each stage judged")
    void harmlessRelease_isCommitted() throws Exception {
        try (Fleet fleet = new Fleet("harmless")) {
            JsonNode end = fleet.rollOut("slower=1\\nother=2\\n", LATENCY, ERRORS, NEW_ERRORS);
            assertThat(end.path("phase").asString()).as(end.toString()).isEqualTo("COMMITTED");
            assertThat(end.path("judged")).hasSize(2);
            end.path("judged")
                    .forEach(each ->
                            assertThat(each.path("judgement").asString()).isEqualTo("PASSED"));
        }
    }
}

package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.client.AttuneClient;
import dev.attune.consensus.MemberId;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.ports.CrashableLink;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.problems.TaskFailures;
import dev.attune.signals.series.Steps;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Problems begin and end with their causes, on a real node whose clock the tests advance. Each test has its own environment. */
@Tag("full")
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class ProblemListTest {
    private final AtomicLong aheadMillis = new AtomicLong();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private Path directory;
    private AttuneNode node;
    private RestClient admin;
    private HttpServer receiver;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        InstantSource time = () -> Instant.now().plusMillis(aheadMillis.get());
        node = AttuneNode.start(
                NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0),
                List.of(),
                Steps.DEFAULT,
                time.withZone(ZoneOffset.UTC),
                cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        admin = RestClient.ofPort(node.apiPort())
                .withToken(Files.readString(node.tokenFile()).strip());
        admin = logIn("'role': 'admin'");
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            received.add(path + " "
                    + Bytes.wrap(exchange.getRequestBody().readAllBytes()).toUtf8());
            exchange.sendResponseHeaders(path.equals("/gone") ? 404 : 204, -1);
            exchange.close();
        });
        receiver.start();
        call("POST", "notifications/destinations", "{'destinations': ['" + url("") + "']}");
    }

    @AfterAll
    void stop() {
        receiver.stop(0);
        node.close();
    }

    @Test
    void expiringToken_isNamedBeforeAndAfter_toThoseWhoMayReadTheApplication() throws Exception {
        assertThat(write("expiry/apps/shared/files/db.properties", "v=1")).isEmpty();
        call("PUT", "envs/expiry/apps/shared/files/db.properties/settings", "{'public': true}");
        assertThat(write("expiry/apps/orders/files/a.properties", "attune.import=shared/db.properties"))
                .isEmpty();
        RestClient team = logIn(grant("expiry", "orders"));
        RestClient others = logIn(grant("expiry", "billing"));
        try (AttuneClient client =
                connect(call("POST", "tokens", "{'name': 'shop', 'role': 'reader', 'validSeconds': 7776000}"))) {
            client.config(InstanceSpec.of("i1", "expiry", "orders"));
            assertThat(list(admin, "expiry/")).isEmpty();
            advance(Duration.ofDays(85));
            awaitList("expiry/", "problem token-in-use-expires");
            advance(Duration.ofDays(6));
            awaitList("expiry/", "problem clients-refused");
            assertThat(list(team, "")).containsExactly("problem clients-refused");
            assertThat(list(others, "")).isEmpty();
            assertThat(call("GET", "problems", "").toString()).contains("their token shop expired");
            assertThat(write("expiry/apps/shared/files/db.properties", "v=2"))
                    .contains("instances-refused", "expiry/orders");
            assertThat(write("expiry/apps/orders/files/new.properties", "w=1")).contains("instances-refused");
            try (AttuneClient writer = connect(call("POST", "tokens", "{'name': 'writer', 'role': 'publisher'}"))) {
                Coordinate file = new Coordinate("expiry", "orders", "default", "new.properties");
                assertThat(writer.files()
                                .publish(file, Bytes.utf8("w=2"), "")
                                .join()
                                .warnings())
                        .singleElement()
                        .asString()
                        .endsWith("[instances-refused]");
            }
            assertThat(write("expiry/apps/shared/files/unread.properties", "v=2"))
                    .isEmpty();
        }
        // An agent gives up, and leaves its program with the old files.
        advance(Duration.ofDays(1));
        awaitList("expiry/", "problem clients-refused");
        try (AttuneClient renewed = connect(call("POST", "tokens", "{'name': 'shop', 'role': 'reader'}"))) {
            renewed.config(InstanceSpec.of("i1", "expiry", "orders"));
            awaitList("expiry/");
        }
    }

    @Test
    void revokedToken_isNamedForAnHourIfItsInstancesGiveUp() throws Exception {
        JsonNode token = call("POST", "tokens", "{'name': 'leaked', 'role': 'reader'}");
        try (AttuneClient client = connect(token)) {
            client.optional().config(InstanceSpec.of("i1", "revoked", "orders"));
            admin.send("DELETE", "/api/v1/tokens/" + token.get("id").asString(), "");
            awaitList("revoked/", "problem clients-refused");
        }
        advance(Duration.ofMinutes(3));
        awaitList("revoked/", "problem clients-refused");
        advance(Duration.ofHours(1));
        awaitList("revoked/");
    }

    @Test
    @OnlyInLongRun
    void instanceThatIsCutOffForItsToken_hasNotDied() throws Exception {
        JsonNode token = call("POST", "tokens", "{'name': 'cut', 'role': 'reader'}");
        JsonNode other = call("POST", "tokens", "{'name': 'dead', 'role': 'reader'}");
        List<String> files = List.of("envs/deaths/apps/cut/files/a.yaml", "envs/deaths/apps/dead/files/a.yaml");
        for (String each : files) call("PUT", each, "v: 1");
        try (CrashableLink link = new CrashableLink("127.0.0.1:" + node.apiPort());
                AttuneClient cut = connect(token);
                AttuneClient dead = connect(other, link.endpoint())) {
            cut.config(InstanceSpec.of("i1", "deaths", "cut"));
            dead.config(InstanceSpec.of("i2", "deaths", "dead"));
            for (String each : files) call("PUT", each, "v: 2");
            advance(Duration.ofMinutes(1));
            admin.send("DELETE", "/api/v1/tokens/" + token.get("id").asString(), "");
            awaitList("deaths/", "problem clients-refused");
            link.crash();

            await().atMost(Duration.ofSeconds(90)).until(() -> listCrashed().contains("dead"));
            assertThat(listCrashed()).doesNotContain("cut");
        }
    }

    private List<String> listCrashed() throws Exception {
        return call("GET", "attention", "").get("crashes").findValuesAsString("application");
    }

    @Test
    void handshakesWithoutUpgrade_areAProblemWhileKnownClientsRepeatThem() throws Exception {
        String token = call("POST", "tokens", "{'name': 'proxied', 'role': 'reader'}")
                .get("token")
                .asString();
        for (int i = 0; i < 4; i++) {
            sendHandshake("Accept", "*/*");
            sendHandshake("Authorization", "Bearer attune_unknown");
            assertThat(admin.get(SessionProtocol.PATH).statusCode()).isEqualTo(200);
            advance(Duration.ofSeconds(3));
        }
        sendHandshake("Authorization", "Bearer " + token);
        assertThat(list(admin, "")).doesNotContain("problem upgrade-header-missing");

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            advance(Duration.ofSeconds(3));
            sendHandshake("Authorization", "Bearer " + token);
            assertThat(list(admin, "")).contains("problem upgrade-header-missing");
        });

        advance(Duration.ofMinutes(1));
        sendHandshake("Authorization", "Bearer " + token);
        await().untilAsserted(() -> assertThat(list(admin, "")).doesNotContain("problem upgrade-header-missing"));
    }

    private void sendHandshake(String header, String value) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.apiPort() + SessionProtocol.PATH))
                .version(HttpClient.Version.HTTP_1_1)
                .headers(header, value, "Sec-WebSocket-Key", "AAAAAAAAAAAAAAAAAAAAAA==")
                .build();
        assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isIn(401, 426);
    }

    @Test
    void secretThatAnInstanceUses_butMayNotRead_isNamedWithItsGrant() throws Exception {
        write("denied/apps/shared/files/credentials.properties", "password={secret}hunter2\nunused={secret}other");
        write("denied/apps/shared/files/kafka.properties", "attune.import=credentials.properties");
        for (String file : List.of("credentials", "kafka"))
            call("PUT", "envs/denied/apps/shared/files/" + file + ".properties/settings", "{'public': true}");
        write("denied/apps/orders/files/a.properties", "attune.import=shared/kafka.properties\nsize=1");
        try (AttuneClient lacking = connect(createSecretReader("kafka"));
                AttuneClient granted = connect(createSecretReader("credentials"))) {
            lacking.config(InstanceSpec.of("i1", "denied", "orders")).markUsed(List.of("size"));
            granted.config(InstanceSpec.of("i2", "denied", "orders")).markUsed(List.of("password"));
            lacking.config(InstanceSpec.of("i3", "denied", "orders")).markUsed(List.of("password"));

            awaitList("denied/", "problem secret-denied");

            JsonNode problem = read(admin, "denied/").get(0);
            assertThat(problem.get("what").asString())
                    .contains("such as i3, use", "token kafka may not read: password.");
            assertThat(problem.get("next").asString()).endsWith(": denied/shared/credentials.properties:read-secret");
            assertThat(problem.get("failsDoctor").asBoolean()).isFalse();

            write("denied/apps/shared/files/credentials.properties", "other=1");
            awaitList("denied/");
        }
    }

    private JsonNode createSecretReader(String file) throws Exception {
        String secrets = "{'environment': 'denied', 'application': 'shared', 'file': '" + file
                + ".properties', 'verbs': ['read-secret']}";
        return call(
                "POST",
                "tokens",
                "{'name': '" + file + "', " + grant("denied", "orders").replace("}]", "}, " + secrets + "]") + "}");
    }

    @Test
    void invalidSource_namesItsFile_butNoOtherText() throws Exception {
        call("POST", "envs/named/sources/a/status", "{'result': 'invalid', 'file': 'orders/a.yaml'}");
        call("POST", "envs/named/sources/b/status", "{'result': 'invalid', 'file': 'password: hunter2'}");
        awaitList("named/", "problem apply-failing", "problem apply-failing");
        assertThat(read(admin, "named/").toString()).contains("orders/a.yaml").doesNotContain("hunter2");
    }

    @Test
    void oneRequestWithAnExpiredToken_isNoProblem_butManyAre() throws Exception {
        JsonNode token = call("POST", "tokens", "{'name': 'job', 'role': 'reader', 'validSeconds': 1}");
        RestClient job = admin.withToken(token.get("token").asString());
        advance(Duration.ofSeconds(2));
        assertThat(job.get("/api/v1/whoami").statusCode()).isEqualTo(401);
        assertThat(list(admin, token.get("id").asString())).isEmpty();
        for (int i = 0; i < 4; i++) job.get("/api/v1/whoami");
        awaitList(token.get("id").asString(), "problem clients-refused");
    }

    @Test
    void deadChannel_reachesTheMetric_andOnlyChannelsThatAskForProblems() throws Exception {
        saveChannel("team", "/gone", "");
        saveChannel("usual", "/usual", "");
        saveChannel("on-call-team", "/on-call", "'problem'");
        call("PUT", "envs/chat/apps/orders/files/a.yaml", "v: 1");
        awaitList("chat/", "problem channel-failing");
        assertThat(list(logIn("'role': 'reader'"), "channel-failing")).containsExactly("problem restricted");

        advance(Duration.ofMinutes(2));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> received.stream()
                        .anyMatch(each -> each.startsWith("/on-call") && each.contains("chat/team does not deliver")));
        assertThat(admin.get("/metrics").body()).contains("attune_problems{code=\"channel-failing\"} 1");
        assertThat(call("GET", "envs/chat/notifications/deliveries", "").get("deliveries"))
                .filteredOn(each -> each.get("channel").asString().equals("usual"))
                .hasSize(1);

        saveChannel("team", "/repaired", "");
        awaitList("chat/");
    }

    @Test
    void problemOfTheCluster_isSentWithoutDetails_andFailsTheDoctorOnlyFromLevel6() throws Exception {
        call("PUT", "envs/ops", "{}");
        call(
                "PUT",
                "envs/ops/notifications/channels/ops",
                "{'type': 'webhook', 'events': ['problem'], 'url': '" + url("/ops") + "'}");
        AtomicBoolean leading = new AtomicBoolean(true);
        TaskFailures tasks = node.core().threads().failures();
        new LeaderTasks(node.core().threads(), () -> leading.get()).every(1, "sweeping", () -> {
            throw new IllegalStateException("hunter2");
        });
        tasks.record("sweeping-once", new IllegalStateException());
        awaitList("sweeping", "problem task-failing");
        assertThat(read(admin, "sweeping").toString())
                .contains("\"failsDoctor\":true")
                .doesNotContain("hunter2");

        advance(Duration.ofMinutes(2));
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        received.stream().anyMatch(each -> each.startsWith("/ops") && each.contains("task-failing")));
        assertThat(received).noneMatch(each -> each.contains("sweeping"));
        leading.set(false);
        awaitList("sweeping");
    }

    @Test
    void rolloutThatAPersonPaused_becomesAProblemAfterAnHour() throws Exception {
        call(
                "POST",
                "envs/paused/rollouts",
                "{'strategy': 'progressive', 'stages': [{'count': 1, 'seconds': 86400}], 'files': [{'application': 'orders', 'file': 'a.yaml', 'text': 'v: 1'}]}");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> call("GET", "envs/paused/rollouts/1", "")
                        .get("phase")
                        .asString()
                        .equals("STAGE"));
        assertThat(list(admin, "paused/")).isEmpty();
        call("POST", "envs/paused/rollouts/1/pause", "");
        awaitList("paused/", "advice rollout-paused");
        advance(Duration.ofHours(1));
        awaitList("paused/", "problem rollout-paused");
        call("POST", "envs/paused/rollouts/1/abort", "");
        awaitList("paused/");
    }

    @Test
    void failureOfASourceWhoseCommandHasStopped_expires() throws Exception {
        for (int round = 0; round < 5; round++) {
            call("POST", "envs/source/sources/git/status", "{'result': 'unreadable', 'everySeconds': 120}");
            advance(Duration.ofMinutes(3));
            awaitList("source/", "problem apply-failing");
        }
        advance(Duration.ofMinutes(10));
        awaitList("source/");
    }

    @Test
    void overview_saysWhatItLeavesOut() throws Exception {
        for (int i = 0; i < 100; i++) write("unset/apps/orders/files/" + i + ".properties", "password={secret}");
        assertThat(call("GET", "attention", "").get("gaps")).isEmpty();
        write("unset/apps/orders/files/more.properties", "password={secret}");
        assertThat(call("GET", "attention", "").get("gaps").toString()).contains("More files of unset");
    }

    @Test
    void rolloutThatPausesItself_isAProblemAtOnce_andANewChannelHearsOfIt() throws Exception {
        call("PUT", "envs/undecided", "{}");
        call("PUT", "envs/undecided/notifications/channels/new", "{'type': 'webhook', 'url': '" + url("/new") + "'}");
        call(
                "POST",
                "envs/undecided/rollouts",
                "{'strategy': 'progressive', 'stages': [{'count': 1, 'seconds': 0, 'judged': true}], 'seconds': {'verdict': 1},"
                        + " 'files': [{'application': 'orders', 'file': 'a.yaml', 'text': 'v: 1'}]}");
        awaitList("undecided/", "problem rollout-paused");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(received)
                        .filteredOn(each -> each.contains("rollout-waiting"))
                        .singleElement()
                        .asString()
                        .contains("/new", "Rollout undecided/1 waits for a person", "attune rollout show undecided 1"));
    }

    /** Returns the warnings of a write. */
    private String write(String path, String content) throws Exception {
        HttpResponse<String> response = admin.send("PUT", "/api/v1/envs/" + path, content);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return response.headers().firstValue(CodedWarning.HEADER).orElse("");
    }

    private void advance(Duration time) {
        aheadMillis.addAndGet(time.toMillis());
    }

    private String url(String path) {
        return "http://127.0.0.1:" + receiver.getAddress().getPort() + path;
    }

    private void saveChannel(String name, String path, String events) throws Exception {
        call("PUT", "envs/chat", "{}");
        call(
                "PUT",
                "envs/chat/notifications/channels/" + name,
                "{'type': 'webhook', 'url': '" + url(path) + "', 'events': [" + events + "]}");
    }

    private AttuneClient connect(JsonNode token) {
        return connect(token, "127.0.0.1:" + node.apiPort());
    }

    private AttuneClient connect(JsonNode token, String endpoint) {
        return AttuneClient.builder()
                .endpoints(endpoint)
                .token(token.get("token").asString())
                .snapshotDirectory(directory.resolve(token.get("id").asString()))
                .startTimeout(Duration.ofMinutes(1))
                .build();
    }

    private static String grant(String environment, String application) {
        return "'role': 'scoped', 'grants': [{'environment': '" + environment + "', 'application': '" + application
                + "', 'file': '*', 'verbs': ['read']}]";
    }

    private RestClient logIn(String access) throws Exception {
        return admin.withToken(call("POST", "tokens", "{'name': 'person', " + access + "}")
                .get("token")
                .asString());
    }

    private JsonNode call(String method, String path, String body) throws Exception {
        return admin.json(method, "/api/v1/" + path, body.replace('\'', '"'));
    }

    private void awaitList(String subject, String... expected) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(list(admin, subject)).containsExactly(expected));
    }

    private static List<String> list(RestClient caller, String subject) throws Exception {
        return read(caller, subject).stream()
                .map(each ->
                        each.get("severity").asString() + " " + each.get("code").asString())
                .toList();
    }

    private static List<JsonNode> read(RestClient caller, String subject) throws Exception {
        return caller.json("GET", "/api/v1/problems?fresh=true", "")
                .get("problems")
                .valueStream()
                .filter(each -> each.get("subject").asString().startsWith(subject))
                .toList();
    }
}

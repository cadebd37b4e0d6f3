package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSource;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.Ports;
import dev.attune.server.login.KubernetesApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Identity tokens over REST and in the SDK. Each test has its own issuer, and all share one node. */
@Tag("full")
@SuppressWarnings("NullAway.Init")
final class WorkloadIdentityTest {
    private static final String ORDERS = "system:serviceaccount:prod:orders";
    private static final String FILE = "/api/v1/envs/prod/apps/orders/files/a.properties";
    private static final String RULE = "/api/v1/trust-rules/pods";
    private static final String PODS = """
            {"issuer": "%s", "subject": "system:serviceaccount:{env}:{app}",
             "grants": [{"environment": "{env}", "application": "{app}", "verbs": ["read", "report"]}]}""";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private static Path directory;

    @AutoClose
    private static RunningNode node;

    @AutoClose
    private final TestIssuer issuer = new TestIssuer();

    WorkloadIdentityTest() throws Exception {}

    @BeforeAll
    static void start() throws Exception {
        node = RunningNode.start(directory.resolve("node"));
    }

    @BeforeEach
    void trustPods() throws Exception {
        put(FILE + "?strategy=immediate", "size=1");
        put(RULE, PODS.formatted(issuer.url()));
    }

    private static void put(String path, String body) throws Exception {
        HttpResponse<String> response = node.call("PUT", path, node.administrator(), body);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    private static HttpResponse<String> read(String token) throws Exception {
        return node.call("GET", FILE, token, "");
    }

    private static void assertRefused(String token, String reason) throws Exception {
        HttpResponse<String> response = read(token);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(401);
        assertThat(response.body()).contains(reason);
    }

    @Test
    void pod_readsOnlyItsOwnApplication() throws Exception {
        String token = issuer.sign(ORDERS, Map.of());

        assertThat(read(token).statusCode()).isEqualTo(200);
        assertThat(node.call("GET", "/api/v1/whoami", token, "").body()).contains("workload:" + ORDERS);
        assertThat(node.call("PUT", FILE, token, "size=2").statusCode()).isEqualTo(403);
        assertThat(node.call("POST", "/api/v1/session/links", token, "").statusCode())
                .isEqualTo(403);
        assertThat(read(issuer.sign("system:serviceaccount:prod:billing", Map.of()))
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void listClaim_matchesByEachElement() throws Exception {
        put(RULE, """
                {"issuer": "%s", "subject": "job", "claims": {"groups_direct": "acme/{app}"},
                 "grants": [{"application": "{app}", "verbs": ["read"]}]}""".formatted(issuer.url()));

        assertThat(read(issuer.sign("job", Map.of("groups_direct", List.of("other", "acme/billing", "acme/orders"))))
                        .statusCode())
                .isEqualTo(200);
        assertRefused(issuer.sign("job", Map.of("groups_direct", List.of("other"))), "differs in groups_direct");
    }

    @Test
    void eachRefusal_namesItsCause() throws Exception {
        long now = Instant.now().getEpochSecond();
        assertRefused(issuer.sign(ORDERS, Map.of("aud", "vault")), "audience [vault] (expected: attune)");
        assertRefused(issuer.sign(ORDERS, Map.of("exp", now - 1)), "expired at");
        assertRefused(issuer.sign(ORDERS, Map.of("nbf", now + 3000)), "not valid before");
        assertRefused(issuer.sign("system:serviceaccount:prod:*", Map.of()), "no trust rule");
        try (TestIssuer other = new TestIssuer()) {
            assertRefused(other.sign(ORDERS, Map.of()), "which no trust rule names");
            assertRefused(other.sign(ORDERS, Map.of("iss", issuer.url())), "not signed by a key");
        }
        String[] parts = issuer.sign(ORDERS, Map.of()).split("\\.", -1);
        assertRefused("eyJhbGciOiJub25lIn0." + parts[1] + ".", "not a signed");
    }

    @Test
    void pipeline_getsAGroupOnlyWithAllClaims() throws Exception {
        put("/api/v1/groups/deploy-orders", "{\"grants\": [{\"application\": \"orders\", \"verbs\": [\"read\"]}]}");
        put(RULE, """
                {"issuer": "%s", "subject": "repo:*", "groups": ["deploy-{app}"],
                 "claims": {"ci.example.repository": "acme/{app}", "protected": "true"}}""".formatted(issuer.url()));
        Map<String, Object> repository = Map.of("repository", "acme/orders");

        assertThat(read(issuer.sign("repo:1", Map.of("ci.example", repository, "protected", true)))
                        .statusCode())
                .isEqualTo(200);
        assertRefused(issuer.sign("repo:1", Map.of("ci.example", repository, "protected", false)), "no trust rule");
        assertRefused(issuer.sign("repo:1", Map.of("protected", true)), "no trust rule");
    }

    @Test
    void unusableRule_isRefused() throws Exception {
        String pods = PODS.formatted(issuer.url());
        Map<String, String> reasons = Map.of(
                pods.replace("system:serviceaccount:{env}:{app}", "*"), "matches every token",
                pods.replace(":{env}:", ":prod:"), "{env}: unknown",
                PODS.formatted(issuer.url() + "/other"), "it calls itself");
        for (var each : reasons.entrySet())
            assertThat(node.call("PUT", RULE, node.administrator(), each.getKey())
                            .body())
                    .contains(each.getValue());
    }

    @Test
    void storedKeys_outlastAnOutage_andANewKeyReplacesThem() throws Exception {
        String old = issuer.sign(ORDERS, Map.of());
        issuer.setDown(true);
        assertThat(read(old).statusCode()).isEqualTo(200);

        issuer.replaceKey();
        assertThat(read(issuer.sign(ORDERS, Map.of())).statusCode()).isEqualTo(503);
        assertThat(read(old).statusCode()).isEqualTo(200);

        issuer.setDown(false);
        assertThat(read(issuer.sign(ORDERS, Map.of())).statusCode()).isEqualTo(200);
        assertRefused(old, "not signed by a key");
    }

    @Test
    void kubernetes_isAskedWithTheNodesToken() throws Exception {
        assertThat(node.call("PUT", RULE, node.administrator(), PODS.formatted("kubernetes"))
                        .body())
                .contains("--kubernetes-api");
        Path token = Files.writeString(directory.resolve("node.token"), TestIssuer.NODE_TOKEN + "\n");
        node.useKubernetes(new KubernetesApi(URI.create(issuer.url() + "/k8s"), directory.resolve("unused"), token));

        put(RULE, PODS.formatted("kubernetes"));

        assertThat(read(issuer.sign(ORDERS, Map.of("iss", TestIssuer.KUBERNETES_NAME)))
                        .statusCode())
                .isEqualTo(200);

        // A managed cluster, whose signing key is listed only at its public issuer.
        try (TestIssuer external = new TestIssuer()) {
            issuer.setKubernetesName(external.url());
            node.call("DELETE", RULE, node.administrator(), "");
            put(RULE, PODS.formatted("kubernetes"));
            String pod = external.sign(ORDERS, Map.of());
            assertThat(read(pod).statusCode()).isEqualTo(200);

            external.setDown(true);
            issuer.replaceKey();
            assertThat(read(issuer.sign(ORDERS, Map.of("iss", external.url()))).statusCode())
                    .isEqualTo(200);
            assertThat(read(pod).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void sdk_followsItsRotatingToken_keepsItsCache_andIsCutWithItsRule() throws Exception {
        InstanceSpec instance = InstanceSpec.of("orders-1", "prod", "orders");
        Path cache = directory.resolve("cache");
        AtomicReference<String> token = new AtomicReference<>(issuer.sign(ORDERS, Map.of()));
        AttuneClient.Builder builder = AttuneClient.builder()
                .endpoints("http://127.0.0.1:" + node.port())
                .tokenSource(token::get)
                .snapshotDirectory(cache);
        try (AttuneClient client = builder.build();
                Config config = client.config(instance)) {
            await().atMost(TIMEOUT).until(() -> config.getInt("size", 0) == 1);
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> hasSnapshot(cache));

            // Changing the rule closes the session, and the next one ends when its token expires.
            token.set(issuer.sign(ORDERS, Map.of("exp", Instant.now().getEpochSecond() + 3)));
            put(RULE, PODS.formatted(issuer.url()).replace(", \"report\"", ""));
            await().atMost(TIMEOUT).until(() -> config.failure().toString().contains("expired at"));

            token.set(issuer.sign(ORDERS, Map.of()));
            put(FILE + "?strategy=immediate", "size=2");
            await().atMost(TIMEOUT).until(() -> config.getInt("size", 0) == 2);

            node.call("DELETE", RULE, node.administrator(), "");
            await().atMost(TIMEOUT).until(() -> config.failure().toString().contains("no trust rule"));
        }

        token.set(issuer.sign(ORDERS, Map.of()));
        try (AttuneClient client =
                        builder.endpoints("http://127.0.0.1:" + Ports.free()).build();
                Config config = client.config(instance)) {
            assertThat(config.source()).isEqualTo(ConfigSource.SNAPSHOT);
        }
    }

    @Test
    void podInAnotherNamespace_isRefusedWithItsSubject() throws Exception {
        try (AttuneClient client = AttuneClient.builder()
                        .endpoints("http://127.0.0.1:" + node.port())
                        .token(issuer.sign("system:serviceaccount:default:orders", Map.of()))
                        .snapshotDirectory(null)
                        .startTimeout(TIMEOUT)
                        .build();
                Config config = client.optional().config(InstanceSpec.of("pod", "prod", "orders"))) {
            assertThat(config.failure().orElseThrow())
                    .hasMessageEndingWith("The token belongs to workload:system:serviceaccount:default:orders.");
        }
    }

    private static boolean hasSnapshot(Path cache) throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.anyMatch(each -> each.toString().endsWith(".snapshot"));
        }
    }
}

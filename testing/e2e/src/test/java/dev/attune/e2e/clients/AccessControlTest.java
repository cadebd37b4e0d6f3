package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.kv.KvClient;
import dev.attune.consensus.MemberId;
import dev.attune.facades.apollo.Apollo;
import dev.attune.facades.consul.Consul;
import dev.attune.facades.etcd.Etcd;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.HttpOptions;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.node.AnonymousToken;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.node.FacadeOptions;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.signals.series.Steps;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Key grants, rate limits and Apollo's management API, on one real node with its compatibility APIs. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
final class AccessControlTest {
    private static final String ADMIN = TokenService.generate(new SecureRandom());
    private static final String NAMESPACE = "/openapi/v1/envs/PRO/apps/orders/clusters/default/namespaces/application";

    @SuppressWarnings("NullAway.Init")
    private AttuneNode node;

    private String scoped = "";

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Path anonymous = directory.resolve("anonymous");
        PrivateFile.write(anonymous, ADMIN);
        List<FacadeOptions> facades = List.of(
                facade(new Etcd(), Optional.empty()),
                facade(new Consul(), Optional.empty()),
                facade(new Apollo(), Optional.of(new AnonymousToken(anonymous, ADMIN))));
        NodeOptions options = NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0)
                .withAdministratorToken(ADMIN);
        node = AttuneNode.start(options, facades, Steps.DEFAULT, cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        for (String key : List.of("own/a", "shared/a", "own0", "other/a")) api(ADMIN, "PUT", "/kv/" + key, "original");
        api(ADMIN, "PUT", "/groups/team", "{'keys': [{'prefix': 'shared/'}]}");
        scoped = token("'role': 'scoped', 'groups': ['team'], 'keys': [{'prefix': 'own/', 'write': true}]");
    }

    @AfterAll
    void stop() throws Exception {
        try {
            for (String key : List.of("shared/a", "own0", "other/a"))
                assertThat(api(ADMIN, "GET", "/kv/" + key, "")).contains("original");
        } finally {
            node.close();
        }
    }

    private static FacadeOptions facade(ForeignProtocol protocol, Optional<AnonymousToken> anonymous) {
        return new FacadeOptions(protocol, HttpOptions.loopback(0), protocol.settings(), anonymous);
    }

    /** Returns the status, a space and the body. Single quotes in the request stand for double quotes. */
    private String call(int port, String method, String path, String body, String... headers) throws Exception {
        RestClient rest = RestClient.of("127.0.0.1:" + port);
        for (int i = 0; i < headers.length; i += 2) rest = rest.withHeader(headers[i], headers[i + 1]);
        HttpResponse<String> response = rest.send(method, path, body.replace('\'', '"'));
        return response.statusCode() + " " + response.body();
    }

    private String api(String token, String method, String path, String body) throws Exception {
        return call(node.apiPort(), method, "/api/v1" + path, body, "Authorization", "Bearer " + token);
    }

    private static String field(String response, String name) throws IOException {
        return new JsonMapper().readTree(response.substring(4)).required(name).asString();
    }

    private String token(String fields) throws Exception {
        return field(api(ADMIN, "POST", "/tokens", "{'name': 't', " + fields + "}"), "token");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GET    | /kv/own/a            | ""  | 20
            PUT    | /kv/own/b            | x   | 20
            GET    | /kv?prefix=shared/   | ""  | 20
            DELETE | /kv?prefix=own/tmp/  | ""  | 20
            GET    | /kv/other/a          | ""  | 403
            GET    | /kv/own0             | ""  | 403
            GET    | /kv?prefix=own       | ""  | 403
            PUT    | /kv/shared/a         | x   | 403
            DELETE | /kv?prefix=o         | ""  | 403
            GET    | /watch?prefix=other/ | ""  | 403
            GET    | /leases              | ""  | 403
            GET    | /cluster             | ""  | 403
            POST   | /kv/txn | {'then': [{'put': {'key': 'own/c', 'value': '1'}}]} | 20
            POST   | /kv/txn | {'then': [{'put': {'key': 'own/c', 'value': '1'}}, {'put': {'key': 'other/a', 'value': '1'}}]} | 403
            """)
    void rest_allowsOnlyTheGrantedPrefixes(String method, String path, String body, String status) throws Exception {
        assertThat(api(scoped, method, path, body)).startsWith(status);
    }

    private static void assertDenied(CompletableFuture<?> call) {
        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
    }

    private AttuneClient client(String token) {
        return AttuneClient.builder()
                .endpoints("127.0.0.1:" + node.apiPort())
                .token(token)
                .build();
    }

    @Test
    void session_checksConditionsBothBranchesAndLeases() {
        Bytes other = Bytes.utf8("other/a");
        try (AttuneClient client = client(scoped);
                AttuneClient admin = client(ADMIN)) {
            KvClient kv = client.kv();
            assertDenied(kv.txn(
                    new Operation.Txn(List.of(Compare.valueIs(other, Bytes.utf8("original"))), List.of(), List.of())));
            Operation nested = new Operation.Txn(List.of(), List.of(Operation.Delete.of(other)), List.of());
            assertDenied(kv.txn(new Operation.Txn(List.of(), List.of(), List.of(nested))));
            assertDenied(kv.range(Operation.Range.of(KeyRange.from(Bytes.utf8("own/")))));

            long own = kv.grantLease(Duration.ofMinutes(5)).join();
            kv.write(Operation.Put.of(Bytes.utf8("own/leased"), Bytes.EMPTY).withLease(own))
                    .join()
                    .orThrow();
            kv.revokeLease(own).join();
            assertThat(kv.get(Bytes.utf8("own/leased")).join()).isEmpty();

            long foreign = admin.kv().grantLease(Duration.ofMinutes(5)).join();
            admin.kv()
                    .write(Operation.Put.of(Bytes.utf8("other/leased"), Bytes.EMPTY)
                            .withLease(foreign))
                    .join()
                    .orThrow();
            assertDenied(kv.revokeLease(foreign).thenApply(outcome -> outcome.orThrow()));
            assertThat(admin.kv().get(Bytes.utf8("other/leased")).join()).isPresent();
        }
    }

    private String etcd(String path, String key) throws Exception {
        String encoded = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
        return call(
                node.facadePorts().get(0),
                "POST",
                "/v3/kv/" + path,
                "{'key': '" + encoded + "'}",
                "Authorization",
                scoped);
    }

    private String consul(String method, String path) throws Exception {
        return call(node.facadePorts().get(1), method, "/v1/kv/" + path, "", "X-Consul-Token", scoped);
    }

    @Test
    void etcdAndConsul_allowOnlyTheGrantedPrefixes() throws Exception {
        assertThat(List.of(
                        etcd("put", "own/e"),
                        etcd("range", "shared/a"),
                        consul("PUT", "own/c"),
                        consul("GET", "shared/?recurse")))
                .allMatch(each -> each.startsWith("200"));
        assertThat(List.of(
                        etcd("range", "other/a"),
                        etcd("deleterange", "shared/a"),
                        consul("GET", "?keys"),
                        consul("DELETE", "other/a")))
                .allMatch(each -> each.startsWith("403"));
    }

    @Test
    void apolloManagement_needsATokenAndReleasingNeedsThePermission() throws Exception {
        int apollo = node.facadePorts().get(2);
        assertThat(api(ADMIN, "PUT", "/envs/prod/apps/orders/files/application.properties", "a=1"))
                .startsWith("20");
        String reader = token("'role': 'reader'");

        assertThat(call(apollo, "GET", "/configs/orders/default/application", ""))
                .startsWith("200");
        assertThat(call(apollo, "GET", NAMESPACE + "/releases/latest", "")).startsWith("401");
        assertThat(call(apollo, "GET", "/openapi/v1/apps", "")).startsWith("401");
        assertThat(call(apollo, "GET", NAMESPACE + "/releases/latest", "", "Authorization", reader))
                .startsWith("200");
        assertThat(call(apollo, "POST", NAMESPACE + "/releases", "{}", "Authorization", reader))
                .startsWith("403");
    }

    @Test
    void tokenOverItsRate_isRefusedWhileOthersAreServed() throws Exception {
        String busy = token("'role': 'reader'");
        String quiet = token("'role': 'reader'");
        try (AttuneClient client = client(token("'role': 'reader'"))) {
            node.limitTokenRate(1);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> api(busy, "GET", "/kv/own/a", "").startsWith("429"));
            assertThat(api(quiet, "GET", "/kv/own/a", "")).startsWith("200");
            await().atMost(Duration.ofSeconds(60)).until(() -> {
                client.kv().get(Bytes.utf8("own/a"));
                return client.connectionStatus().contains("--token-rate-limit");
            });
        } finally {
            node.limitTokenRate(0);
        }
    }

    @Test
    void consulSession_ofAScopedToken_locksAndIsDestroyed() throws Exception {
        int port = node.facadePorts().get(1);
        String id = field(call(port, "PUT", "/v1/session/create?token=" + scoped, ""), "ID");

        assertThat(consul("PUT", "own/lock?acquire=" + id)).isEqualTo("200 true");
        assertThat(consul("PUT", "shared/a?acquire=" + id)).startsWith("403");
        assertThat(call(port, "GET", "/v1/session/list?token=" + scoped, "")).startsWith("403");
        assertThat(call(port, "PUT", "/v1/session/destroy/" + id + "?token=" + scoped, ""))
                .isEqualTo("200 true");
    }
}

package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Role;
import dev.attune.consensus.MemberId;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.server.membership.ClusterBootstrap;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.signals.series.Steps;
import dev.attune.store.Command;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The administrator's token that a first start writes, by a clock that the test sets. */
@Tag("full")
final class FirstTokenTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final HandedInClock clock = new HandedInClock();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private static final class HandedInClock extends Clock {
        private final AtomicReference<Instant> now = new AtomicReference<>(START);

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return java.util.Objects.requireNonNull(now.get());
        }
    }

    private AttuneNode start() throws Exception {
        return start(NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0));
    }

    private AttuneNode start(NodeOptions options) throws Exception {
        AttuneNode node = AttuneNode.start(options, List.of(), Steps.DEFAULT, clock, cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        return node;
    }

    private HttpResponse<String> call(AttuneNode node, String method, String path, String token, String body)
            throws IOException, InterruptedException {
        return RestClient.of("127.0.0.1:" + node.apiPort()).withToken(token).send(method, path, body);
    }

    @Test
    @DisplayName("the first token ends after 24 hours with a message about lasting ones; lasting ones do not end")
    void firstToken_endsAfterADay() throws Exception {
        try (AttuneNode node = start()) {
            String first = Files.readString(node.tokenFile()).strip();
            String made = call(node, "POST", "/api/v1/tokens", first, "{\"name\": \"me\", \"role\": \"admin\"}")
                    .body();
            String lasting = Json.tree(Bytes.utf8(made)).get("token").asString();

            clock.now.set(START.plus(Duration.ofHours(24)).minusMillis(1));
            assertThat(call(node, "GET", "/api/v1/whoami", first, "").statusCode())
                    .isEqualTo(200);

            clock.now.set(START.plus(Duration.ofHours(24)));
            HttpResponse<String> refused = call(node, "GET", "/api/v1/whoami", first, "");
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(refused.body()).contains("2026-01-02T00:00:00Z").contains("attune token create");
            clock.now.set(START.plus(Duration.ofDays(3000)));
            assertThat(call(node, "GET", "/api/v1/whoami", lasting, "").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    @DisplayName("W10: a token's streams end with it")
    void streams_endWithTheirToken() throws Exception {
        try (AttuneNode node = start()) {
            String first = Files.readString(node.tokenFile()).strip();
            var stream = RestClient.of("127.0.0.1:" + node.apiPort())
                    .withToken(first)
                    .send("GET", "/api/v1/watch?prefix=a", new byte[0], HttpResponse.BodyHandlers.ofInputStream());

            clock.now.set(START.plus(Duration.ofHours(25)));

            // Reads to the end, which does not come while the stream is open.
            assertThat(java.util.concurrent.CompletableFuture.supplyAsync(() -> {
                                try (var in = stream.body()) {
                                    return in.readAllBytes().length;
                                } catch (IOException cut) {
                                    return 1;
                                }
                            })
                            .get(20, TimeUnit.SECONDS))
                    .isPositive();
        }
    }

    @Test
    @DisplayName("when every administrator's token has ended, a start writes a new one: nobody is locked out")
    void startWithoutAnyAdministrator_writesANewToken() throws Exception {
        String first;
        try (AttuneNode node = start()) {
            first = Files.readString(node.tokenFile()).strip();
        }
        try (AttuneNode node = start()) {
            assertThat(Files.readString(node.tokenFile()).strip()).isEqualTo(first);
        }

        clock.now.set(START.plus(Duration.ofHours(30)));
        try (AttuneNode node = start()) {
            String second = Files.readString(node.tokenFile()).strip();
            assertThat(second).isNotEqualTo(first);
            assertThat(call(node, "GET", "/api/v1/whoami", second, "").statusCode())
                    .isEqualTo(200);
            assertThat(call(node, "GET", "/api/v1/whoami", first, "").statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void loginOfAnAdministrator_doesNotPreventANewToken() {
        TokenRecord login = new TokenRecord(
                "0".repeat(64),
                "admin@example.com",
                Role.ADMIN,
                clock.millis(),
                clock.millis() + 60_000,
                Scope.NONE,
                LoginSource.OIDC);
        Path file = directory.resolve("admin-token");
        try (StoreKeyspace keyspace = new StoreKeyspace()) {
            keyspace.write(new Command.Mutate(null, Operation.Put.of(login.key(), login.value())))
                    .join();

            new ClusterBootstrap(keyspace, file, Optional.empty(), clock).ensureAdministrator();
        }
        assertThat(file).content().startsWith("attune_");
    }

    @Test
    void tokenWithATimeOfItsOwn_endsThen() throws Exception {
        try (AttuneNode node = start()) {
            String first = Files.readString(node.tokenFile()).strip();
            String made = call(
                            node,
                            "POST",
                            "/api/v1/tokens",
                            first,
                            "{\"name\": \"ci\", \"role\": \"reader\", \"validSeconds\": 60}")
                    .body();
            String brief = Json.tree(Bytes.utf8(made)).get("token").asString();
            assertThat(Json.tree(Bytes.utf8(made)).get("expires").asString()).isEqualTo("2026-01-01T00:01:00Z");

            assertThat(call(node, "GET", "/api/v1/whoami", brief, "").statusCode())
                    .isEqualTo(200);
            clock.now.set(START.plusSeconds(60));
            assertThat(call(node, "GET", "/api/v1/whoami", brief, "").statusCode())
                    .isEqualTo(401);
            assertThat(call(
                                    node,
                                    "POST",
                                    "/api/v1/tokens",
                                    first,
                                    "{\"name\": \"ci\", \"role\": \"reader\", \"validSeconds\": 0}")
                            .statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    void revokedBootstrapToken_staysRevokedAfterARestartAndARestore() throws Exception {
        String given = TokenService.generate(new SecureRandom());
        NodeOptions options = NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0)
                .withAdministratorToken(given);
        try (AttuneNode node = start(options)) {
            call(
                    node,
                    "POST",
                    "/api/v1/tokens",
                    given,
                    "{\"name\": \"me\", \"role\": \"admin\", \"validSeconds\": 60}");
            String id = TokenService.record(given, "any", Role.ADMIN, 0, 0).id();
            assertThat(call(node, "DELETE", "/api/v1/tokens/" + id, given, "").statusCode())
                    .isEqualTo(204);
        }
        clock.now.set(START.plusSeconds(61));
        try (AttuneNode node = start(options)) {
            assertThat(call(node, "GET", "/api/v1/whoami", given, "").statusCode())
                    .isEqualTo(401);
            assertThat(node.isAdministratorToken(node.tokenFile())).isTrue();
        }

        OfflineBackup.save(options.dataDirectory(), directory.resolve("backup"));
        NodeOptions restored = NodeOptions.single(new MemberId("n1"), directory.resolve("restored"), 0, 0)
                .withAdministratorToken(given);
        Restore.into(restored, directory.resolve("backup"));
        try (AttuneNode node = start(restored)) {
            assertThat(call(node, "GET", "/api/v1/whoami", given, "").statusCode())
                    .isEqualTo(401);
        }
    }
}

package dev.attune.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import dev.attune.access.Role;
import dev.attune.api.access.LoginStart;
import dev.attune.services.auth.LoginService.Person;
import dev.attune.services.auth.LoginSource;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** Logins at a scripted provider with the habits of real ones. */
final class IdentityProviderTest {
    private static final URI BACK = URI.create("http://127.0.0.1:7419/login");

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String issuer = "http://127.0.0.1:" + server.getAddress().getPort();
    private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    private final Map<String, Object> responses = new ConcurrentHashMap<>();
    private final Map<String, String> requests = new ConcurrentHashMap<>();
    private final Map<String, Object> metadata = new HashMap<>(Map.of(
            "issuer", issuer,
            "authorization_endpoint", issuer + "/authorize",
            "token_endpoint", issuer + "/token",
            "userinfo_endpoint", issuer + "/userinfo",
            "jwks_uri", issuer + "/keys",
            "subject_types_supported", List.of("public")));
    private JWSAlgorithm algorithm = JWSAlgorithm.ES256;

    IdentityProviderTest() throws Exception {
        responses.put("/keys", new JWKSet(key).toJSONObject());
        responses.put("/userinfo", Map.of("sub", "7"));
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            requests.put(
                    path,
                    exchange.getRequestHeaders().getFirst("Authorization") + " "
                            + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            byte[] body = new ObjectMapper().writeValueAsBytes(responses.getOrDefault(path, Map.of()));
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(responses.containsKey(path) ? 200 : 500, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Person logIn(Map<String, Object> idTokenClaims) throws Exception {
        responses.put("/.well-known/openid-configuration", metadata);
        var provider = new IdentityProvider(new ProviderOptions(
                URI.create(issuer),
                "attune",
                Optional.of("s3cret"),
                Optional.empty(),
                "email",
                "email",
                "groups",
                Map.of("sre", Role.ADMIN),
                Map.of("Team Orders", "orders")));
        LoginStart begun = provider.begin(BACK);
        long now = Instant.now().getEpochSecond();
        Map<String, Object> claims =
                new HashMap<>(Map.of("iss", issuer, "sub", "7", "aud", "attune", "iat", now, "exp", now + 7200));
        claims.put("nonce", begun.url().replaceFirst(".*nonce=([^&]*).*", "$1"));
        claims.putAll(idTokenClaims);
        var token = new SignedJWT(new JWSHeader(algorithm), JWTClaimsSet.parse(claims));
        token.sign(algorithm.equals(JWSAlgorithm.HS256) ? new MACSigner(new byte[32]) : new ECDSASigner(key));
        responses.put("/token", Map.of("token_type", "Bearer", "access_token", "at", "id_token", token.serialize()));
        return provider.finish(BACK, "code", begun.verifier());
    }

    @Test
    void claimsThatTheIdTokenLacks_comeFromUserInfo() throws Exception {
        responses.put(
                "/userinfo", Map.of("sub", "7", "email", "ci@example.org", "groups", List.of("sre", "Team Orders")));

        assertThat(logIn(Map.of()))
                .isEqualTo(new Person(
                        "ci@example.org", Role.ADMIN, Set.of("sre", "Team Orders", "orders"), LoginSource.OIDC));
        assertThat(requests.get("/userinfo")).startsWith("Bearer at");
        assertThat(logIn(Map.of("email", "signed@example.org")).name()).isEqualTo("signed@example.org");
    }

    @Test
    void userInfoOfAnotherSubjectOrWithAnUnverifiedAddress_isRefused() {
        responses.put("/userinfo", Map.of("sub", "8", "email", "ci@example.org", "groups", List.of("sre")));
        assertThatThrownBy(() -> logIn(Map.of())).hasMessageContaining("another user");

        responses.put("/userinfo", Map.of("sub", "7", "email", "ci@example.org", "email_verified", false));
        assertThatThrownBy(() -> logIn(Map.of("email_verified", true))).hasMessageContaining("has not verified");
    }

    @Test
    void completeIdToken_needsNoUserInfo_andAFailingOneIsNamed() throws Exception {
        responses.remove("/userinfo");

        assertThat(logIn(Map.of("email", "ci@example.org", "groups", List.of("sre")))
                        .role())
                .isEqualTo(Role.ADMIN);
        assertThat(requests).doesNotContainKey("/userinfo");
        assertThatThrownBy(() -> logIn(Map.of())).hasMessageContaining("UserInfo");
    }

    @Test
    void missingGroupsClaim_isToldApartFromAnOverage() {
        assertThatThrownBy(() -> logIn(Map.of("email", "ci@example.org")))
                .hasMessageContaining("sends no claim groups");
        assertThatThrownBy(() -> logIn(Map.of("email", "ci@example.org", "_claim_names", Map.of("groups", "src1"))))
                .hasMessageContaining("too many groups");
    }

    @Test
    void clientSecret_isSentTheWayTheProviderSupports() throws Exception {
        Map<String, Object> claims = Map.of("email", "ci@example.org", "groups", List.of("sre"));
        logIn(claims);
        assertThat(requests.get("/token")).startsWith("Basic ").doesNotContain("s3cret");

        metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
        logIn(claims);
        assertThat(requests.get("/token")).startsWith("null ").contains("client_secret=s3cret");
    }

    @Test
    void tokenOfTheFutureOrOfAnotherClientOrAlgorithm_isRefusedWithTheReason() {
        assertThatThrownBy(() -> logIn(Map.of("nbf", Instant.now().getEpochSecond() + 3600)))
                .hasMessageContaining("not valid before");
        assertThatThrownBy(() -> logIn(Map.of("aud", List.of("attune", "other"), "azp", "other")))
                .hasMessageContaining("azp");
        algorithm = JWSAlgorithm.HS256;
        assertThatThrownBy(() -> logIn(Map.of())).hasMessageContaining("signed with HS256 (expected: RS256");
    }
}

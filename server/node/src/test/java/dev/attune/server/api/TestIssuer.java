package dev.attune.server.api;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** An issuer of identity tokens on loopback. Under {@code /k8s}, it behaves as Kubernetes' API server. */
final class TestIssuer implements AutoCloseable {
    static final String KUBERNETES_NAME = "https://kubernetes.default.svc.cluster.local";
    static final String NODE_TOKEN = "token-of-the-node";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private volatile ECKey key = generateKey();
    private volatile boolean down;
    private volatile String kubernetesName = KUBERNETES_NAME;

    TestIssuer() throws IOException, JOSEException {
        server.createContext("/", this::respond);
        server.start();
    }

    private static ECKey generateKey() throws JOSEException {
        return new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean kubernetes = path.startsWith("/k8s");
        boolean refused = kubernetes
                && !("Bearer " + NODE_TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
        Map<String, Object> document = path.endsWith("jwks")
                ? new JWKSet(key).toJSONObject()
                : Map.of(
                        "issuer",
                        kubernetes ? kubernetesName : url(),
                        "jwks_uri",
                        url() + (kubernetes ? "/unusable" : "/jwks"));
        byte[] body = JSONObjectUtils.toJSONString(document).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(down ? 503 : refused ? 403 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void replaceKey() throws JOSEException {
        key = generateKey();
    }

    void setKubernetesName(String name) {
        kubernetesName = name;
    }

    void setDown(boolean isDown) {
        down = isDown;
    }

    /** Returns a token that is valid for an hour, unless the further claims say otherwise. */
    String sign(String subject, Map<String, Object> further) throws JOSEException, ParseException {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss",
                url(),
                "sub",
                subject,
                "aud",
                List.of("attune"),
                "exp",
                Instant.now().getEpochSecond() + 3600,
                "jti",
                UUID.randomUUID().toString()));
        claims.putAll(further);
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), JWTClaimsSet.parse(claims));
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package dev.attune.server.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.TextFile;
import dev.attune.model.tls.TrustedCertificates;
import dev.attune.services.auth.TrustRule;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Fetches the public keys of an issuer of identity tokens. Thread-safe; blocks. */
public final class IssuerKeyFetcher {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int DOCUMENT_BYTES_MAX = 256 << 10;
    private static final String DISCOVERY = "/.well-known/openid-configuration";

    private final Supplier<Optional<KubernetesApi>> kubernetes;

    public IssuerKeyFetcher(Supplier<Optional<KubernetesApi>> kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** Fails with {@code FAILED_PRECONDITION}. */
    public TrustRule.IssuerKeys fetch(TrustRule.Issuer issuer) {
        try {
            return issuer.url().equals(TrustRule.Issuer.KUBERNETES) ? fetchFromKubernetes() : fetchFromUrl(issuer);
        } catch (IOException | ParseException | IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The keys of the issuer " + issuer.url() + " cannot be fetched (" + e + ").",
                    e);
        }
    }

    /** Ignores the key address in the discovery document, which pods often cannot reach. */
    private TrustRule.IssuerKeys fetchFromKubernetes() throws IOException, ParseException {
        KubernetesApi api = kubernetes
                .get()
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.FAILED_PRECONDITION, "The issuer kubernetes needs a node with --kubernetes-api."));
        DefaultResourceRetriever http =
                createClient(api.url().getScheme().equals("https") ? Files.readAllBytes(api.ca()) : new byte[0]);
        http.setProxy(Proxy.NO_PROXY);
        String token = TextFile.secret("--kubernetes-token-file", Files.readAllBytes(api.tokenFile()));
        http.setHeaders(Map.of("Authorization", List.of("Bearer " + token), "Accept", List.of("*/*")));
        String base = withoutSlash(api.url().toString());
        String name = readMember(JSONObjectUtils.parse(get(http, base + DISCOVERY)), "issuer");
        String own = toKeys(name, get(http, base + "/openid/v1/jwks")).jwks();
        return new TrustRule.IssuerKeys(name, own, fetchExternal(name));
    }

    /** A managed cluster may list its signing key only at its public issuer. Returns null if that cannot be read, as in a closed network. */
    private static @Nullable String fetchExternal(String name) {
        if (!name.startsWith("http") || name.startsWith("https://kubernetes.default")) return null;
        try {
            return fetchFromUrl(new TrustRule.Issuer(name, "", "")).jwks();
        } catch (IOException | ParseException | IllegalArgumentException e) {
            return null;
        }
    }

    private static TrustRule.IssuerKeys fetchFromUrl(TrustRule.Issuer issuer) throws IOException, ParseException {
        DefaultResourceRetriever http = createClient(issuer.ca().getBytes(StandardCharsets.UTF_8));
        if (!issuer.keysUrl().isEmpty()) return toKeys(issuer.url(), get(http, issuer.keysUrl()));
        Map<String, Object> metadata = JSONObjectUtils.parse(get(http, withoutSlash(issuer.url()) + DISCOVERY));
        String name = readMember(metadata, "issuer");
        if (!withoutSlash(name).equals(withoutSlash(issuer.url())))
            throw new IOException(
                    "it calls itself " + name + "; give that as the issuer, and the address of its keys as --keys-url");
        return toKeys(name, get(http, readMember(metadata, "jwks_uri")));
    }

    private static DefaultResourceRetriever createClient(byte[] ca) {
        SSLSocketFactory sockets =
                ca.length == 0 ? null : TrustedCertificates.trust(ca).getSocketFactory();
        return new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, DOCUMENT_BYTES_MAX, true, sockets);
    }

    private static String get(DefaultResourceRetriever http, String address) throws IOException {
        URI url = URI.create(address);
        if (!ProviderOptions.isProtected(url)) throw new IOException(address + " is not an https address");
        return http.retrieveResource(url.toURL()).getContent();
    }

    private static String readMember(Map<String, Object> metadata, String name) throws IOException {
        if (metadata.get(name) instanceof String value) return value;
        throw new IOException("its discovery document has no " + name);
    }

    private static TrustRule.IssuerKeys toKeys(String name, String document) throws IOException, ParseException {
        JWKSet keys = JWKSet.parse(document).toPublicJWKSet();
        if (keys.isEmpty()) throw new IOException("it lists no public key");
        return new TrustRule.IssuerKeys(name, keys.toString());
    }

    private static String withoutSlash(String address) {
        return address.replaceFirst("/$", "");
    }
}

package dev.attune.services.node.autopilot;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * A Prometheus-compatible server that an administrator has configured.
 *
 * @param url the address without {@code /api/v1/query}; its parameters are sent with every request, and never shown
 * @param headers asked for each request; they may hold credentials and are never shown
 * @param trust the CA certificates; empty for Java's trust store
 */
public record PrometheusServer(URI url, Supplier<Map<String, String>> headers, Optional<SSLContext> trust) {
    /** The key of the server for environments that have none of their own. */
    public static final String ANY_ENVIRONMENT = "";

    public PrometheusServer {
        if (url.getRawUserInfo() != null)
            throw new IllegalArgumentException(
                    "the address contains credentials (expected: an Authorization header in --prometheus-headers)");
        boolean http = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
        if (!http || url.getHost() == null || url.getRawFragment() != null)
            throw new IllegalArgumentException("malformed address (expected: as in http://prometheus:9090)");
    }

    /** Creates a server with fixed headers. */
    public PrometheusServer(URI url, Map<String, String> headers) {
        this(url, () -> headers, Optional.empty());
    }

    /** Refuses a header that HTTP does not allow, without quoting it. */
    public static void requireValidHeader(String name, String value) {
        try {
            HttpRequest.newBuilder().header(name, value);
        } catch (IllegalArgumentException e) {
            // The cause would quote the value.
            throw new IllegalArgumentException("a header has a name or a character that HTTP does not allow");
        }
    }

    /** Returns the address of a resource of the API, such as {@code query} or {@code targets?state=active}. */
    public URI locate(String resource) {
        String parameters = url.getRawQuery() == null ? "" : (resource.contains("?") ? "&" : "?") + url.getRawQuery();
        return URI.create(toString().replaceFirst("(/api/v1/query)?/*$", "") + "/api/v1/" + resource + parameters);
    }

    @Override
    public String toString() {
        return url.toString().replaceFirst("\\?.*", "");
    }
}

package dev.attune.services.autopilot;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Map;

/**
 * A Prometheus-compatible server that an administrator has configured.
 *
 * @param url the address without {@code /api/v1/query}
 * @param headers sent with every query; they may hold credentials and are never shown
 */
public record PrometheusServer(URI url, Map<String, String> headers) {
    /** The key of the server for environments that have none of their own. */
    public static final String ANY_ENVIRONMENT = "";

    public PrometheusServer {
        headers = Map.copyOf(headers);
        if (url.getRawUserInfo() != null)
            throw new IllegalArgumentException(
                    "the address contains credentials (expected: an Authorization header in --prometheus-headers)");
        boolean http = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
        if (!http || url.getHost() == null || url.getRawQuery() != null || url.getRawFragment() != null)
            throw new IllegalArgumentException("malformed address (expected: as in http://prometheus:9090)");
        headers.forEach(PrometheusServer::requireValidHeader);
    }

    private static void requireValidHeader(String name, String value) {
        try {
            HttpRequest.newBuilder().header(name, value);
        } catch (IllegalArgumentException e) {
            // The cause would quote the value.
            throw new IllegalArgumentException("a header has a name or a character that HTTP does not allow");
        }
    }

    public URI queryAddress() {
        return URI.create(url.toString().replaceFirst("(/api/v1/query)?/*$", "") + "/api/v1/query");
    }

    @Override
    public String toString() {
        return url.toString();
    }
}

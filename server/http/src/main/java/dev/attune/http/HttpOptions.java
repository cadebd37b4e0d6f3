package dev.attune.http;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of an HTTP listener.
 *
 * @param host the address to bind
 * @param port 0 for any free port
 * @param connectionsMax the connection limit; further connections are closed immediately
 * @param unauthenticatedPerAddressMax the limit per address for connections that have not yet sent a valid credential
 */
public record HttpOptions(
        String host,
        int port,
        Optional<Tls> tls,
        int connectionsMax,
        int unauthenticatedPerAddressMax,
        HttpTimeouts timeouts,
        TrustedProxies proxies) {
    private static final int CONNECTIONS_MAX = 10_000;
    private static final int UNAUTHENTICATED_PER_ADDRESS_MAX = 50;

    /**
     * Returns options for loopback without TLS. There is no limit per address, because all clients behind a local proxy
     * have the same address.
     */
    public static HttpOptions loopback(int port) {
        return new HttpOptions(
                "127.0.0.1",
                port,
                Optional.empty(),
                CONNECTIONS_MAX,
                Integer.MAX_VALUE,
                HttpTimeouts.usual(),
                TrustedProxies.NONE);
    }

    /** Returns options for an address that other hosts can reach. */
    public static HttpOptions open(String host, int port, Optional<Tls> tls) {
        return new HttpOptions(
                host,
                port,
                tls,
                CONNECTIONS_MAX,
                UNAUTHENTICATED_PER_ADDRESS_MAX,
                HttpTimeouts.usual(),
                TrustedProxies.NONE);
    }

    public HttpOptions withHost(String other) {
        return new HttpOptions(other, port, tls, connectionsMax, unauthenticatedPerAddressMax, timeouts, proxies);
    }

    public HttpOptions withPort(int other) {
        return new HttpOptions(host, other, tls, connectionsMax, unauthenticatedPerAddressMax, timeouts, proxies);
    }

    public HttpOptions withTls(Optional<Tls> with) {
        return new HttpOptions(host, port, with, connectionsMax, unauthenticatedPerAddressMax, timeouts, proxies);
    }

    public HttpOptions withUnauthenticatedPerAddressMax(int most) {
        return new HttpOptions(host, port, tls, connectionsMax, most, timeouts, proxies);
    }

    public HttpOptions withConnectionsMax(int most) {
        return new HttpOptions(host, port, tls, most, unauthenticatedPerAddressMax, timeouts, proxies);
    }

    public HttpOptions withTimeouts(HttpTimeouts other) {
        return new HttpOptions(host, port, tls, connectionsMax, unauthenticatedPerAddressMax, other, proxies);
    }

    /** Returns a copy that trusts these proxies. */
    public HttpOptions withProxies(TrustedProxies trusted) {
        return new HttpOptions(host, port, tls, connectionsMax, unauthenticatedPerAddressMax, timeouts, trusted);
    }

    /** Certificate chain and private key in PEM. */
    public record Tls(Path certificate, Path key) {}
}

package dev.attune.cli.api;

import dev.attune.model.net.ProxySetting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends the connections to the nodes through an HTTP proxy, for both the REST client and the SDK. Other hosts are not affected. Thread-safe. */
public final class EndpointProxy extends ProxySelector {
    private static final String VARIABLE = "ATTUNE_ENDPOINTS_PROXY";

    private final ProxySetting proxy;
    private final List<URI> endpoints;
    private final ProxySelector original;

    private EndpointProxy(ProxySetting proxy, List<URI> endpoints, ProxySelector original) {
        this.proxy = proxy;
        this.endpoints = endpoints;
        this.original = original;
    }

    /** Applies the proxy of the environment, if it names one, to the clients that this process creates afterwards. */
    public static void install(Map<String, String> environment, List<URI> endpoints) {
        String address = environment.getOrDefault(VARIABLE, "");
        if (address.isBlank()) return;
        ProxySetting proxy = ProxySetting.parse(address, Map.of())
                .orElseThrow(() -> new IllegalArgumentException(
                        VARIABLE + ": malformed (expected: http://HOST:PORT, without credentials)"));
        setDefault(new EndpointProxy(
                proxy, endpoints, getDefault() instanceof EndpointProxy installed ? installed.original : getDefault()));
    }

    /** Returns the address of the proxy for an endpoint. */
    static Optional<String> find(URI endpoint) {
        return getDefault() instanceof EndpointProxy installed && installed.covers(endpoint)
                ? Optional.of(installed.proxy.host() + ":" + installed.proxy.port())
                : Optional.empty();
    }

    private boolean covers(URI uri) {
        return !"socket".equals(uri.getScheme())
                && endpoints.stream()
                        .anyMatch(each -> each.getHost().equalsIgnoreCase(uri.getHost())
                                && (each.getPort() < 0 || each.getPort() == uri.getPort()));
    }

    @Override
    public List<Proxy> select(URI uri) {
        return covers(uri)
                ? List.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())))
                : original.select(uri);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        original.connectFailed(uri, address, failure);
    }
}

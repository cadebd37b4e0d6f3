package dev.attune.server.node;

import dev.attune.http.HttpOptions;
import dev.attune.services.node.facade.ForeignProtocol;
import java.util.Map;
import java.util.Optional;

/**
 * The options of one compatibility API.
 *
 * @param http the options of its first listener; port 0 selects a free port
 * @param settings a value for each of the protocol's settings
 * @param anonymousToken the token for callers without a credential; empty if they have no permissions
 */
public record FacadeOptions(
        ForeignProtocol protocol,
        HttpOptions http,
        Map<String, String> settings,
        Optional<AnonymousToken> anonymousToken) {
    public FacadeOptions {
        settings = Map.copyOf(settings);
    }

    /** Returns a copy with other listener options. */
    public FacadeOptions withHttp(HttpOptions other) {
        return new FacadeOptions(protocol, other, settings, anonymousToken);
    }
}

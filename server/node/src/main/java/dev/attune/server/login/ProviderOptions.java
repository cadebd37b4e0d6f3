package dev.attune.server.login;

import dev.attune.access.Role;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * The options of an OpenID Connect provider, and the mapping of its claims.
 *
 * @param clientSecret empty for a public client
 * @param trust empty for the CA certificates that the JDK trusts
 * @param scopes separated by spaces
 * @param roles the role for each of the provider's groups
 * @param groups Attune's group for a provider's group that has another name
 */
public record ProviderOptions(
        URI issuer,
        String clientId,
        Optional<String> clientSecret,
        Optional<SSLContext> trust,
        String scopes,
        String nameClaim,
        String groupsClaim,
        Map<String, Role> roles,
        Map<String, String> groups) {
    public ProviderOptions {
        if (!isProtected(issuer))
            throw new IllegalArgumentException("--oidc-issuer: " + issuer + " (expected: https://…)");
        roles = Map.copyOf(roles);
        groups = Map.copyOf(groups);
    }

    /** Returns whether the address is safe from eavesdropping and tampering: HTTPS, or HTTP on loopback. */
    static boolean isProtected(URI address) {
        String host = address.getHost();
        if (host == null) return false;
        return "https".equals(address.getScheme())
                || ("http".equals(address.getScheme())
                        && Set.of("localhost", "127.0.0.1", "[::1]").contains(host));
    }

    /** Omits the secret, which must not reach a log. */
    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}

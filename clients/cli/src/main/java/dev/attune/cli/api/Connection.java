package dev.attune.cli.api;

import dev.attune.model.text.TextFile;
import dev.attune.model.text.UnreadableTextException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and credentials for a server cluster.
 *
 * @param endpoints the base addresses of the nodes, tried in order; never empty
 * @param token the bearer token; null for none
 * @param tokenOrigin where the token was found, for messages; empty without a token
 * @param tokenFile the file that the token came from; null if it came from elsewhere
 * @param identity the job that renews the token; null if it came from elsewhere
 * @param authority the CA certificates in PEM to trust for {@code https}; null for the JDK's default
 * @param timeout the timeout of one whole call, across all endpoints
 */
public record Connection(
        List<URI> endpoints,
        @Nullable String token,
        String tokenOrigin,
        @Nullable Path tokenFile,
        @Nullable GitHubIdentity identity,
        @Nullable Path authority,
        Duration timeout) {
    public Connection {
        if (endpoints.isEmpty()) throw new IllegalArgumentException("endpoints: none (expected: at least one)");
        endpoints = List.copyOf(endpoints);
    }

    /** Creates a connection with a fixed token. */
    public Connection(
            List<URI> endpoints,
            @Nullable String token,
            String tokenOrigin,
            @Nullable Path authority,
            Duration timeout) {
        this(endpoints, token, tokenOrigin, null, null, authority, timeout);
    }

    /** Returns the present token of its file or job, so that a long-running command follows a rotation. */
    public @Nullable String readToken() {
        if (identity != null) return identity.readToken();
        // A pipe can be read only once.
        if (tokenFile == null || !Files.isRegularFile(tokenFile)) return token;
        try {
            return TextFile.secret(tokenOrigin, Files.readAllBytes(tokenFile));
        } catch (IOException | UnreadableTextException e) {
            // The file is being replaced.
            return token;
        }
    }

    /** Omits the token, so that it cannot be logged by accident. */
    @Override
    public String toString() {
        return "Connection" + endpoints;
    }
}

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
 * Which server, as whom.
 *
 * @param endpoints base addresses of nodes, tried in order; never empty
 * @param token bearer token; null to call without one
 * @param tokenOrigin where the token was found, for messages; empty without one
 * @param tokenFile the file that the token came from; null if it came from elsewhere
 * @param authority PEM certificates of whom to trust behind {@code https}; null for those that Java trusts
 * @param timeout for one whole call, over all endpoints
 */
public record Connection(
        List<URI> endpoints,
        @Nullable String token,
        String tokenOrigin,
        @Nullable Path tokenFile,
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
        this(endpoints, token, tokenOrigin, null, authority, timeout);
    }

    /** Returns the token that its file holds now, so that a long-running command follows a rotation. */
    public @Nullable String readToken() {
        // A pipe can be read only once.
        if (tokenFile == null || !Files.isRegularFile(tokenFile)) return token;
        try {
            return TextFile.secret(tokenOrigin, Files.readAllBytes(tokenFile));
        } catch (IOException | UnreadableTextException e) {
            // The file is being replaced.
            return token;
        }
    }

    /** Without the token, which must not reach a log by accident. */
    @Override
    public String toString() {
        return "Connection" + endpoints;
    }
}

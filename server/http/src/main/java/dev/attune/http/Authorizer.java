package dev.attune.http;

import dev.attune.access.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates requests. Identity comes only from the bearer token: no header, address or user agent is exempt. The
 * {@link Principal} decides what the caller may do. Thread-safe. Called on event loops, so it must not block.
 */
public interface Authorizer {
    /**
     * Completes with the owner of {@code bearerToken}, or with {@link Principal#ANONYMOUS} if there is no token. Fails
     * with {@code UNAUTHENTICATED} if the token is unknown, expired or revoked.
     */
    CompletableFuture<Principal> authenticate(Optional<String> bearerToken);
}

package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Authenticates a request from the credential that it carries. */
@FunctionalInterface
public interface Credential {
    /** A token in {@code Authorization: Bearer}. */
    Credential BEARER = token(request -> bearer(request.getHeader("Authorization")));

    /** Treats every caller as anonymous, whatever it sends. */
    Credential NONE = (request, authorizer) -> CompletableFuture.completedFuture(Principal.ANONYMOUS);

    /**
     * Completes with the caller, or with {@link Principal#ANONYMOUS} if the request has no credential. Fails with
     * {@code UNAUTHENTICATED} if the credential is invalid. Called on the connection's event loop with a paused
     * request; must not block.
     */
    CompletableFuture<Principal> caller(HttpServerRequest request, Authorizer authorizer);

    /** Returns a credential that authenticates the token which the function extracts from a request. */
    static Credential token(Function<HttpServerRequest, Optional<String>> place) {
        return (request, authorizer) -> authorizer.authenticate(place.apply(request));
    }

    /**
     * Returns the values of a query parameter, ignoring the case of its name. Fails if any part of the query is
     * malformed.
     */
    static List<String> parameter(HttpServerRequest request, String name) {
        try {
            return request.params().getAll(name);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "query: a % without two hexadecimal digits", e);
        }
    }

    /** Returns the token in an {@code Authorization} header. */
    static Optional<String> bearer(@Nullable String header) {
        String scheme = "Bearer ";
        if (header == null) return Optional.empty();
        if (!header.regionMatches(true, 0, scheme, 0, scheme.length()))
            throw new AttuneException(ErrorCode.UNAUTHENTICATED, "Authorization: not a bearer token.");
        return Optional.of(header.substring(scheme.length()).trim());
    }
}

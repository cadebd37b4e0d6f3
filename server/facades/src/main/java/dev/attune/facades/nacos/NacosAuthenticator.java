package dev.attune.facades.nacos;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.ClientIdentity;
import dev.attune.http.Authorizer;
import dev.attune.http.Request;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Authenticates callers. Clients log in once with a token of Attune as their password, and then send it with every message. */
final class NacosAuthenticator {
    /** The parameter, or the header of a gRPC message, that holds the token. */
    static final String TOKEN = "accessToken";

    /** The header, or the label of a gRPC connection, that selects a tagged release. */
    static final String TAG = "Vipserver-Tag";

    private static final String BEARER = "Bearer ";

    private final Authorizer authorizer;

    NacosAuthenticator(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Returns the token of an HTTP request, or the empty string. Some clients never log in and send the password each time. */
    static String findToken(Request request, Parameters parameters) {
        String authorization = request.header("Authorization").orElse("");
        return Stream.of(
                        parameters.get(TOKEN),
                        parameters.get("password"),
                        request.header(TOKEN).orElse(""),
                        authorization.startsWith(BEARER)
                                ? authorization.substring(BEARER.length()).strip()
                                : "")
                .filter(token -> !token.isEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * Completes with the token's owner, or with the anonymous token's if it is empty. Fails with
     * {@code UNAUTHENTICATED} if there is neither.
     */
    CompletableFuture<Principal> of(String token) {
        return authorizer
                .authenticate(token.isEmpty() ? Optional.empty() : Optional.of(token))
                .thenApply(caller -> {
                    caller.require(Permission.KNOWN);
                    return caller;
                });
    }

    static NacosCaller client(Request request) {
        String version = request.header("Client-Version")
                .or(() -> request.header("User-Agent"))
                .orElse("");
        return new NacosCaller(ClientIdentity.of(request).address(), Map.of())
                .with("client", version)
                .with(
                        NacosCaller.APPLICATION_LABEL,
                        request.header("Client-AppName").orElse(""))
                .with("tag", request.header(TAG).orElse(""));
    }
}

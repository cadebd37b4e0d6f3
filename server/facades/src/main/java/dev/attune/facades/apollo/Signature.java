package dev.attune.facades.apollo;

import dev.attune.access.Principal;
import dev.attune.http.Authorizer;
import dev.attune.http.Credential;
import dev.attune.http.Percent;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.AccessKeys;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates by Apollo's access keys, with which a client signs the timestamp and URI of its request. The clients of
 * an application without keys count as callers without a credential.
 */
final class Signature implements Credential {
    private static final long SKEW_MILLIS_MAX = 60_000;
    private static final String SCHEME = "Apollo ";
    private static final String OPEN = "services";

    private final String environment;
    private final AccessKeys keys;
    private final Clock clock;

    Signature(String environment, AccessKeys keys, Clock clock) {
        this.environment = environment;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Principal> caller(HttpServerRequest request, Authorizer authorizer) {
        Optional<String> application = application(request);
        if (application.isEmpty()) return authorizer.authenticate(Optional.empty());
        String timestamp = String.valueOf(request.getHeader("Timestamp"));
        String authorization = String.valueOf(request.getHeader("Authorization"));
        byte[] signature =
                authorization.substring(authorization.lastIndexOf(':') + 1).getBytes(StandardCharsets.UTF_8);
        return keys.signer(
                        environment,
                        application.get(),
                        token -> authorization.startsWith(SCHEME)
                                && MessageDigest.isEqual(signature, sign(token, timestamp + "\n" + request.uri())))
                .thenCompose(signer -> {
                    if (signer.isEmpty()) return authorizer.authenticate(Optional.empty());
                    requireNow(timestamp);
                    return CompletableFuture.completedFuture(signer.get());
                });
    }

    /** Returns the application whose keys apply, or empty for calls that are never signed. */
    private static Optional<String> application(HttpServerRequest request) {
        String[] path = String.valueOf(request.path()).substring(1).split("/", -1);
        if (path[0].equals(OPEN)) return Optional.empty();
        // The last three segments are application, cluster and namespace. Decode as the route will.
        if (path.length > 3) return Optional.of(Percent.text(path[path.length - 3]));
        // Names are case-insensitive here but not in the route, so a repeated parameter is ambiguous.
        List<String> named = Credential.parameter(request, "appId");
        if (named.size() > 1) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "appId: given twice");
        return named.stream().findFirst();
    }

    private void requireNow(String timestamp) {
        long skew = timestamp.matches("[0-9]{1,15}")
                ? Math.abs(clock.millis() - Long.parseLong(timestamp))
                : Long.MAX_VALUE;
        if (skew > SKEW_MILLIS_MAX)
            throw new AttuneException(
                    ErrorCode.UNAUTHENTICATED, "RequestTimeTooSkewed: the clocks differ by more than a minute.");
    }

    private static byte[] sign(String token, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(token.getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
            return Base64.getEncoder().encode(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA1 is part of every Java", e);
        }
    }
}

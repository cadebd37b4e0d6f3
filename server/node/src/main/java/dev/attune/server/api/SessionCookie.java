package dev.attune.server.api;

import dev.attune.access.Principal;
import dev.attune.http.Authorizer;
import dev.attune.http.Credential;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.BrowserSessions;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates by a bearer token or by the cookie of a browser session. Browsers send a cookie with the requests of
 * any page to any port of this host. The cookie is therefore accepted only if the browser reports a same-origin
 * request, and its name contains the cluster id.
 */
public final class SessionCookie implements Credential {
    private static final String OTHER_ORIGIN =
            "The Origin and Host headers of this request differ, so its session cookie is not accepted."
                    + " A reverse proxy must forward the Host header unchanged, with its port (nginx: proxy_set_header Host $http_host).";

    private final BrowserSessions sessions;
    private final Supplier<String> clusterId;
    private final boolean tls;

    /** @param tls whether this node itself uses TLS; without it, a proxy may still terminate TLS */
    public SessionCookie(BrowserSessions sessions, Supplier<String> clusterId, boolean tls) {
        this.sessions = sessions;
        this.clusterId = clusterId;
        this.tls = tls;
    }

    @Override
    public CompletableFuture<Principal> caller(HttpServerRequest request, Authorizer authorizer) {
        if (request.getHeader("Authorization") == null
                && request.getHeader("Cookie") != null
                && "same-origin".equals(request.getHeader("Sec-Fetch-Site"))) {
            Optional<String> secret = secret(request);
            // Not on a worker, because the caller is still unknown.
            if (secret.isPresent())
                return hasOwnOrigin(request)
                        ? CompletableFuture.supplyAsync(() -> sessions.caller(secret.get()), Thread::startVirtualThread)
                        : CompletableFuture.failedFuture(new AttuneException(ErrorCode.UNAUTHENTICATED, OTHER_ORIGIN));
        }
        return BEARER.caller(request, authorizer);
    }

    private Optional<String> secret(HttpServerRequest request) {
        Cookie cookie = request.getCookie(name(true));
        if (cookie == null && !tls) cookie = request.getCookie(name(false));
        return Optional.ofNullable(cookie).map(Cookie::getValue);
    }

    private boolean hasOwnOrigin(HttpServerRequest request) {
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        return reads || isOwn(request.getHeader("Origin"), request.authority());
    }

    private boolean isOwn(@Nullable String origin, @Nullable HostAndPort authority) {
        if (origin == null || authority == null) return false;
        String host = authority.host() + (authority.port() > 0 ? ":" + authority.port() : "");
        return origin.equalsIgnoreCase("https://" + host) || !tls && origin.equalsIgnoreCase("http://" + host);
    }

    private String name(boolean secure) {
        return (secure ? "__Host-attune-" : "attune-") + clusterId.get();
    }

    /**
     * Returns the {@code Set-Cookie} value that sets or deletes the cookie.
     *
     * @param origin the origin of the requesting page
     * @param seconds the lifetime of the cookie; 0 deletes it
     */
    String set(String secret, Optional<String> origin, long seconds) {
        boolean secure =
                tls || origin.filter(each -> each.startsWith("https://")).isPresent();
        return name(secure) + "=" + secret + "; Max-Age=" + seconds + "; Path=/; HttpOnly; SameSite=Strict"
                + (secure ? "; Secure" : "");
    }
}

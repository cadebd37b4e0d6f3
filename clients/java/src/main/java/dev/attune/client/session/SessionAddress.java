package dev.attune.client.session;

import dev.attune.client.websocket.HostAndPort;
import dev.attune.model.session.SessionProtocol;
import java.net.URI;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/** Turns an endpoint, as users write it, into the URI of the session's WebSocket. */
public final class SessionAddress {
    private static final int DEFAULT_PORT = 7420;
    private static final int DEFAULT_TLS_PORT = 443;

    /** The server's own paths. Anything before them is the path prefix of a reverse proxy. */
    private static final Pattern SERVER_PATH = Pattern.compile("(/api/v1(/.*)?|/api|/console(/.*)?)?/*$");

    private SessionAddress() {}

    /** Throws {@link IllegalArgumentException} when {@code endpoint} is not an address. */
    public static URI parse(String endpoint) {
        try {
            URI uri = URI.create(endpoint.contains("://") ? endpoint : "http://" + endpoint);
            String scheme = Objects.toString(uri.getScheme(), "").toLowerCase(Locale.ROOT);
            if (!scheme.matches("https?|wss?")) throw new IllegalArgumentException("unknown scheme");
            boolean secure = scheme.equals("https") || scheme.equals("wss");
            HostAndPort server = HostAndPort.of(uri);
            int port = server.port() >= 0 ? server.port() : secure ? DEFAULT_TLS_PORT : DEFAULT_PORT;
            String prefix = SERVER_PATH.matcher(uri.getRawPath()).replaceFirst("");
            return URI.create(
                    (secure ? "wss://" : "ws://") + server.host() + ":" + port + prefix + SessionProtocol.PATH);
        } catch (IllegalArgumentException e) {
            // Neither the message nor a cause may repeat a password that the address holds.
            throw new IllegalArgumentException("endpoint: " + endpoint.replaceFirst("[^/]*@", "")
                    + " (expected: host:port, http://host:port or https://host:port, optionally with a path)");
        }
    }
}

package dev.attune.client.websocket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.attune.model.TokenForms;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Opens WebSocket connections. Thread-safe.
 *
 * @param timeout how long to wait for the TCP connection, and then for all handshakes together. A DNS lookup has no timeout
 * @param trust the TLS context; null for the JDK's default
 * @param proxies selects an HTTP or SOCKS 5 proxy, of which the first is used; null for none
 * @param workers runs listeners that may block, and must start each task immediately
 */
public record Dial(
        Duration timeout,
        @Nullable SSLContext trust,
        @Nullable ProxySelector proxies,
        List<String> subprotocols,
        int messageBytesMax,
        Executor workers) {
    /** The message of the failure if the server closes the connection before TLS is established. */
    public static final String CLOSED_IN_HANDSHAKE = "closed during the handshake of TLS";

    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * Connects, and blocks until the WebSocket handshake is complete.
     *
     * @param endpoint a {@code ws} or {@code wss} URI with a port
     * @param authorization the value of the Authorization header, in printable ASCII; null for none
     * @throws NotUpgradedException if the server refuses the upgrade
     */
    public WebSocket open(URI endpoint, @Nullable String authorization, WebSocket.Listener listener)
            throws IOException {
        try {
            return open(endpoint, authorization, listener, true);
        } catch (NotUpgradedException refusal) {
            if (refusal.status() != 401
                    || authorization == null
                    || !TokenForms.isJwt(authorization.replace("Bearer ", ""))) throw refusal;
            // A node refuses a WebSocket without a reason, but gives one for a plain request.
            try {
                open(endpoint.resolve("whoami"), authorization, listener, false).close();
            } catch (IOException e) {
                if (e instanceof NotUpgradedException explained && explained.status() == 401) throw explained;
            }
            throw refusal;
        }
    }

    private WebSocket open(
            URI endpoint, @Nullable String authorization, WebSocket.Listener listener, boolean asksForUpgrade)
            throws IOException {
        boolean secure = endpoint.getScheme().equals("wss");
        HostAndPort server = HostAndPort.of(endpoint);
        Proxy proxy = selectProxy(URI.create((secure ? "https://" : "http://") + server + endpoint.getRawPath()));
        SocketChannel channel =
                TcpConnector.connect(resolveFirstHop(proxy, server), System.nanoTime() + timeout.toNanos());
        try (ConnectDeadline deadline = new ConnectDeadline(channel, System.nanoTime() + timeout.toNanos())) {
            Wire wire = new PlainWire(channel);
            if (proxy.type() != Proxy.Type.DIRECT)
                ProxyTunnel.open(proxy.type(), new HandshakeExchange(wire, deadline), server);
            if (secure) wire = TlsWire.over(wire, trustOrDefault(), server.bareHost(), server.port(), deadline);
            FrameReader frames = new FrameReader(messageBytesMax);
            String subprotocol =
                    upgrade(new HandshakeExchange(wire, deadline), endpoint, authorization, frames, asksForUpgrade);
            return new WebSocket(new WebSocket.Agreed(channel, wire, frames, subprotocol), listener, workers, RANDOM);
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
    }

    private Proxy selectProxy(URI target) {
        List<Proxy> named = proxies == null ? List.of() : proxies.select(target);
        return named.isEmpty() ? Proxy.NO_PROXY : named.get(0);
    }

    private static List<InetSocketAddress> resolveFirstHop(Proxy proxy, HostAndPort server)
            throws UnknownHostException {
        if (!(proxy.address() instanceof InetSocketAddress address))
            return TcpConnector.resolve(server.bareHost(), server.port());
        return address.isUnresolved()
                ? TcpConnector.resolve(address.getHostString(), address.getPort())
                : List.of(address);
    }

    private SSLContext trustOrDefault() throws IOException {
        try {
            return trust == null ? SSLContext.getDefault() : trust;
        } catch (GeneralSecurityException e) {
            throw new IOException("Java's own settings of TLS cannot be used", e);
        }
    }

    /** Returns the subprotocol that the server chose; empty for none. */
    private String upgrade(
            HandshakeExchange exchange,
            URI endpoint,
            @Nullable String authorization,
            FrameReader frames,
            boolean asksForUpgrade)
            throws IOException {
        byte[] nonce = new byte[16];
        RANDOM.nextBytes(nonce);
        String key = Base64.getEncoder().encodeToString(nonce);
        HostAndPort server = HostAndPort.of(endpoint);
        boolean usualPort = server.port() == (endpoint.getScheme().equals("wss") ? 443 : 80);
        String request = "GET " + endpoint.getRawPath() + " HTTP/1.1\r\n"
                + "Host: " + (usualPort ? server.host() : server.toString()) + "\r\n"
                + "User-Agent: attune-client\r\n"
                + (asksForUpgrade ? "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" : "")
                + "Sec-WebSocket-Key: " + key + "\r\n"
                + "Sec-WebSocket-Protocol: " + String.join(", ", subprotocols) + "\r\n"
                + (authorization == null ? "" : "Authorization: " + authorization + "\r\n")
                + "\r\n";
        ByteBuffer rest = ByteBuffer.allocate(1024);
        ResponseHead answer = exchange.call(request, rest);
        if (answer.status() != 101) throw new NotUpgradedException(answer.status(), answer.header("www-authenticate"));
        String chosen = answer.header("sec-websocket-protocol");
        if (!answer.header("upgrade").equalsIgnoreCase("websocket")
                || !answer.header("sec-websocket-accept").equals(accept(key))
                || !answer.header("sec-websocket-extensions").isEmpty()
                || !(chosen.isEmpty() || subprotocols.contains(chosen)))
            throw new ProtocolException("its answer is not that to the WebSocket which was asked for");
        frames.room().put(rest);
        return chosen;
    }

    /** Returns the expected {@code Sec-WebSocket-Accept} value. This use of SHA-1 protects no secret. */
    static String accept(String key) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest((key + ACCEPT_SUFFIX).getBytes(ISO_8859_1));
            return Base64.getEncoder().encodeToString(hash);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }
}

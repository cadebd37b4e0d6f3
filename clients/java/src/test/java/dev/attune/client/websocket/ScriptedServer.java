package dev.attune.client.websocket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.attune.harness.node.ServerCertificate;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** The other end of real sockets, moved step by step by a test's thread. */
final class ScriptedServer implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 30_000;

    private final ServerSocket door = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<Socket> accepted = new ArrayList<>();

    ScriptedServer() throws IOException {
        door.setSoTimeout(PATIENCE_MILLIS);
    }

    /** For both ends: with a new certificate for {@code localhost} alone, and trust in nothing else. */
    static SSLContext tls(Path directory) throws IOException, InterruptedException, GeneralSecurityException {
        return ServerCertificate.issue(directory, "test", "dns:localhost").presentAndTrust();
    }

    int port() {
        return door.getLocalPort();
    }

    Socket accept() throws IOException {
        Socket socket = door.accept();
        accepted.add(socket);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    static SSLSocket secured(Socket plain, SSLContext tls, String version) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, null, true);
        socket.setEnabledProtocols(new String[] {version});
        return socket;
    }

    static String request(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) throw new EOFException(head.toString());
            head.append((char) next);
        }
        return head.toString();
    }

    /** The answer that agrees to this request. */
    static String agreement(String request) {
        String key = request.replaceFirst("(?s).*Sec-WebSocket-Key: (\\S+).*", "$1");
        return "HTTP/1.1 101 Switching Protocols\r\nupgrade: WebSocket\r\nconnection: upgrade\r\n"
                + "sec-websocket-protocol: second\r\nsec-websocket-accept: " + Dial.accept(key) + "\r\n\r\n";
    }

    /** In one write. */
    static void answer(Socket socket, String head, byte[]... behind) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(head.getBytes(ISO_8859_1));
        for (byte[] each : behind) all.writeBytes(each);
        all.writeTo(socket.getOutputStream());
    }

    @Override
    public void close() throws IOException {
        for (Socket each : accepted) each.close();
        door.close();
    }
}

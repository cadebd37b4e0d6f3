package dev.attune.bench;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A minimal HTTP/1.1 connection for generating load: one request at a time, without redirects. Unlike the REST client of
 * the harness, it takes almost no CPU time from the measured server. Not thread-safe.
 */
final class PlainHttp implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int BODY_BYTES_MAX = 1 << 20;

    private final Socket socket;
    private final InputStream in;
    private final byte[] buffer = new byte[8 << 10];
    private int at;
    private int end;
    private final String endpoint;
    private final String token;

    /** @param endpoint host and port */
    PlainHttp(String endpoint, String token) throws IOException {
        int colon = endpoint.lastIndexOf(':');
        this.endpoint = endpoint;
        this.token = token;
        socket = new Socket(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = socket.getInputStream();
    }

    byte[] request(String method, String path, String header, byte[] body) {
        byte[] head = (method + " " + path + " HTTP/1.1\r\nHost: " + endpoint + "\r\nAuthorization: Bearer " + token
                        + "\r\nContent-Length: " + body.length + "\r\n" + header + (header.isEmpty() ? "" : "\r\n")
                        + "\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        byte[] all = new byte[head.length + body.length];
        System.arraycopy(head, 0, all, 0, head.length);
        System.arraycopy(body, 0, all, head.length, body.length);
        return all;
    }

    void ask(byte[] request) throws IOException {
        socket.getOutputStream().write(request);
    }

    /** The status of the answer, which is read whole. */
    int answer() throws IOException {
        int status = Integer.parseInt(line().substring(9, 12));
        int length = 0;
        boolean chunked = false;
        for (String line = line(); !line.isEmpty(); line = line()) {
            if (line.regionMatches(true, 0, "content-length:", 0, 15))
                length = Integer.parseInt(line.substring(15).strip());
            chunked |= line.regionMatches(true, 0, "transfer-encoding:", 0, 18);
        }
        if (length > BODY_BYTES_MAX) throw new IOException("answer: " + length + " bytes");
        skip(length);
        while (chunked) {
            int chunk = Integer.parseInt(line(), 16);
            skip(chunk + 2);
            chunked = chunk > 0;
        }
        return status;
    }

    private String line() throws IOException {
        String line = "";
        while (true) {
            fill();
            int from = at;
            while (at < end && buffer[at] != '\n') at++;
            line = line.concat(new String(buffer, from, at - from, StandardCharsets.ISO_8859_1));
            if (at == end) continue;
            at++;
            return line.strip();
        }
    }

    private void skip(int bytes) throws IOException {
        int left = bytes;
        while (left > 0) {
            fill();
            int taken = Math.min(left, end - at);
            at += taken;
            left -= taken;
        }
    }

    private void fill() throws IOException {
        if (at < end) return;
        at = 0;
        end = in.read(buffer);
        if (end < 0) throw new EOFException("the node closed the connection");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

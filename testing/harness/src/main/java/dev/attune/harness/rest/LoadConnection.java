package dev.attune.harness.rest;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A minimal HTTP/1.1 connection for generating load: one request at a time, without redirects. Unlike {@link RestClient},
 * it takes almost no CPU time from the measured server. Not thread-safe.
 */
public final class LoadConnection implements AutoCloseable {
    // Shorter than the idle timeouts of servers.
    private static final long IDLE_NANOS_MAX = 5_000_000_000L;
    private static final int BODY_BYTES_MAX = 1 << 20;

    private final Socket socket;
    private final InputStream in;
    private final byte[] buffer = new byte[8 << 10];
    private int at;
    private int end;
    private final String endpoint;
    private boolean closing;
    private long usedNanos = System.nanoTime();

    /** Connects to {@code host:port}. The timeout applies to each read. */
    public LoadConnection(String endpoint, Duration timeout) throws IOException {
        int colon = endpoint.lastIndexOf(':');
        this.endpoint = endpoint;
        socket = new Socket(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) timeout.toMillis());
        in = socket.getInputStream();
    }

    /** Encodes a request without a body. Each header has the form {@code Name: value}. */
    public byte[] encode(String method, String path, String... headers) {
        StringBuilder head = new StringBuilder(method + " " + path + " HTTP/1.1\r\nHost: " + endpoint + "\r\n");
        for (String header : headers) head.append(header).append("\r\n");
        return head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns whether the server can be expected to accept another request on this connection. */
    public boolean isReusable() {
        return !closing && System.nanoTime() - usedNanos < IDLE_NANOS_MAX;
    }

    /** Sends an encoded request. */
    public void send(byte[] request) throws IOException {
        socket.getOutputStream().write(request);
    }

    /** Reads a whole response and returns its status. */
    public int receive() throws IOException {
        String statusLine = readLine();
        if (!statusLine.startsWith("HTTP/1.1 ")) throw new IOException("no status: " + statusLine);
        int status = Integer.parseInt(statusLine.substring(9, 12));
        int length = 0;
        boolean chunked = false;
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            if (line.regionMatches(true, 0, "content-length:", 0, 15))
                length = Integer.parseInt(line.substring(15).strip());
            chunked |= line.regionMatches(true, 0, "transfer-encoding:", 0, 18);
            closing |= line.equalsIgnoreCase("connection: close");
        }
        if (length > BODY_BYTES_MAX) throw new IOException("response: " + length + " bytes");
        skip(length);
        while (chunked) {
            int chunk = Integer.parseInt(readLine(), 16);
            skip(chunk + 2);
            chunked = chunk > 0;
        }
        usedNanos = System.nanoTime();
        return status;
    }

    private String readLine() throws IOException {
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
        if (end < 0) throw new EOFException("the server closed the connection");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

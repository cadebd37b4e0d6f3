package dev.attune.harness.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.stream.Stream;

/** A response whose body stays in the socket until the caller reads it. The caller must read the body or disconnect. Not thread-safe. */
public final class BlockingResponse {
    // Never read, so all threads can share it.
    private static final byte[] DISCARDED = new byte[128 << 10];

    private final HttpURLConnection connection;
    private final int statusCode;

    BlockingResponse(HttpURLConnection connection) throws IOException {
        this.connection = connection;
        this.statusCode = connection.getResponseCode();
    }

    /** Returns the HTTP status. */
    public int statusCode() {
        return statusCode;
    }

    /** Returns the value of a header. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(connection.getHeaderField(name));
    }

    /** Reads the whole body as text. */
    public String readBody() throws IOException {
        try (InputStream body = openBody()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Reads the whole body without storing it. */
    public void discardBody() throws IOException {
        try (InputStream body = openBody()) {
            for (int read = 0; read >= 0; ) read = body.read(DISCARDED);
        }
    }

    /** Returns the lines of the body as they arrive, or throws if the status is an error. Closing the stream disconnects. */
    public Stream<String> readLines() throws IOException {
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))
                .lines()
                .onClose(this::disconnect);
    }

    /** Closes the connection. */
    public void disconnect() {
        connection.disconnect();
    }

    private InputStream openBody() throws IOException {
        InputStream body = statusCode < 400 ? connection.getInputStream() : connection.getErrorStream();
        return body == null ? InputStream.nullInputStream() : body;
    }
}

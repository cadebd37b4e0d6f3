package dev.attune.http;

import dev.attune.model.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The response of a route: bytes, a download or an event stream. Immutable. */
public final class Reply {
    /** The least memory that is reserved for a download. A handler that needs more reserves it in {@link Request#responseMemory}. */
    public static final long DOWNLOAD_BYTES = 4 << 20;

    /** The header with the revision that was read or written. */
    public static final String REVISION_HEADER = "Attune-Revision";

    private final int status;
    private final List<Map.Entry<String, String>> headers;
    private final Bytes body;
    private final @Nullable Consumer<SseStream> events;
    private final @Nullable Download download;

    private Reply(
            int status,
            List<Map.Entry<String, String>> headers,
            Bytes body,
            @Nullable Consumer<SseStream> events,
            @Nullable Download download) {
        this.status = status;
        this.headers = headers;
        this.body = body;
        this.events = events;
        this.download = download;
    }

    public static Reply json(int status, Object value) {
        return bytes(status, "application/json", Json.write(value));
    }

    public static Reply bytes(int status, String contentType, Bytes body) {
        return new Reply(status, List.of(Map.entry("Content-Type", contentType)), body, null, null);
    }

    public static Reply empty(int status) {
        return new Reply(status, List.of(), Bytes.EMPTY, null, null);
    }

    /**
     * Returns a stream of server-sent events. {@code start} is called on the connection's event loop after the headers
     * are written, and must not block. It may retain the stream and send to it until it is closed.
     */
    public static Reply events(Consumer<SseStream> start) {
        return new Reply(200, List.of(Map.entry("Content-Type", "text/event-stream")), Bytes.EMPTY, start, null);
    }

    /** Returns a stream of JSON documents, which {@code start} sends with {@link SseStream#sendLine}. Otherwise like {@link #events}. */
    public static Reply jsonLines(Consumer<SseStream> start) {
        return new Reply(200, List.of(Map.entry("Content-Type", "application/json")), Bytes.EMPTY, start, null);
    }

    /** Returns a body of unknown length, which a dedicated thread writes as fast as the client reads. */
    public static Reply download(String contentType, Download download) {
        return new Reply(200, List.of(Map.entry("Content-Type", contentType)), Bytes.EMPTY, null, download);
    }

    /** Returns a copy with one more header. A line break in the value is a bug and is refused. */
    public Reply header(String name, String value) {
        if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0)
            throw new IllegalArgumentException("header " + name + ": line break in the value");
        List<Map.Entry<String, String>> more = new ArrayList<>(headers.size() + 1);
        more.addAll(headers);
        more.add(Map.entry(name, value));
        return new Reply(status, more, body, events, download);
    }

    /** Returns a copy with the same status and headers, and another body. */
    public Reply body(String contentType, Bytes other) {
        List<Map.Entry<String, String>> kept = new ArrayList<>();
        for (Map.Entry<String, String> each : headers)
            if (!each.getKey().equalsIgnoreCase("Content-Type")) kept.add(each);
        kept.add(Map.entry("Content-Type", contentType));
        return new Reply(status, kept, other, null, null);
    }

    /** Returns a copy with the revision header. */
    public Reply revision(long revision) {
        return header(REVISION_HEADER, Long.toString(revision));
    }

    /** Returns a copy with the {@code ETag} header. */
    public Reply tag(String tag) {
        return header("ETag", '"' + tag + '"');
    }

    /** Returns the response for a caller that already has this content. */
    Reply notModified() {
        List<Map.Entry<String, String>> kept = headers.stream()
                .filter(each -> !each.getKey().equalsIgnoreCase("Content-Type"))
                .toList();
        return new Reply(304, kept, Bytes.EMPTY, null, null);
    }

    Optional<String> header(String name) {
        for (Map.Entry<String, String> each : headers)
            if (each.getKey().equalsIgnoreCase(name)) return Optional.of(each.getValue());
        return Optional.empty();
    }

    /** Returns this reply as a completed future. */
    public CompletableFuture<Reply> now() {
        return CompletableFuture.completedFuture(this);
    }

    int status() {
        return status;
    }

    List<Map.Entry<String, String>> headers() {
        return Collections.unmodifiableList(headers);
    }

    public Bytes body() {
        return body;
    }

    @Nullable Consumer<SseStream> events() {
        return events;
    }

    @Nullable Download download() {
        return download;
    }

    /** Writes a long body. */
    @FunctionalInterface
    public interface Download {
        /** Blocks while the client is slow. A failure aborts the response, so that the client notices. */
        void writeTo(OutputStream out) throws IOException;
    }
}

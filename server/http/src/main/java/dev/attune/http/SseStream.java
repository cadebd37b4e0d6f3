package dev.attune.http;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.http.memory.SlicedWriter;
import dev.attune.http.memory.StalledClientMonitor;
import dev.attune.model.Bytes;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * One open stream of server-sent events with a bounded buffer. Callable from any thread; sends of one thread keep
 * their order.
 */
public final class SseStream {
    /** How many bytes may wait for the client's socket before {@link #offer} refuses. */
    public static final int BUFFER_BYTES_MAX = 1 << 20;

    private final HttpServerResponse response;
    private final MemoryPool memory;
    private final Runnable wake = this::resume;
    private final AtomicLong waiting = new AtomicLong();
    private final AtomicBoolean refused = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    // Writes wait here while a large event is written in slices.
    private final Queue<Supplier<Future<Void>>> writes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();
    private final Context loop;
    private final StalledClientMonitor stalls;
    private volatile Runnable onRoom = () -> {};
    private volatile Runnable onClose = () -> {};
    private Runnable onEnd = () -> {};

    SseStream(HttpServerRequest request, MemoryPool memory, Context loop) {
        this.loop = loop;
        this.memory = memory;
        this.response = request.response();
        this.stalls = StalledClientMonitor.forResponse(memory, request, waiting::get);
    }

    /**
     * Sends an event, or returns false if the buffer is full; {@link #onRoom} then reports when to try again. An empty
     * buffer accepts an event of any size. A closed stream accepts and drops all events.
     *
     * @param id the value that a client sends as {@code Last-Event-ID} to resume after this event; empty for none
     * @param event the event type; empty for none
     * @param data the text, which may have several lines
     */
    public boolean offer(String id, String event, String data) {
        return offer(id, event, Bytes.utf8(data));
    }

    /** Returns whether an event of about this size would be sent. If not, {@link #onRoom} reports when to try again. */
    public boolean hasRoom(long bytes) {
        if (closed.get() || fits(bytes)) return true;
        refused.set(true);
        // The buffer may have drained before the flag was set, and then onRoom would never be called.
        return fits(bytes);
    }

    private boolean fits(long bytes) {
        long queued = waiting.get();
        return queued < BUFFER_BYTES_MAX && memory.mayQueue(queued, bytes, wake);
    }

    private void resume() {
        if (refused.compareAndSet(true, false)) onRoom.run();
    }

    /** Offers an event with UTF-8 data. */
    public boolean offer(String id, String event, Bytes data) {
        byte[] bytes = data.unsafeArray();
        // Streams that send the same array share its memory.
        if (!hasRoom(memory.holds(bytes) ? 0 : bytes.length)) return false;
        if (closed.get()) return true;
        String head = head(id, event);
        if (bytes.length <= SlicedWriter.SLICE_BYTES || findLineEnd(bytes, 0) < bytes.length) write(frame(head, bytes));
        else writeInSlices(head, SlicedWriter.slice(bytes), bytes.length, memory.hold(bytes));
        return true;
    }

    /**
     * Offers a value as JSON. A large value is encoded while the client reads it.
     *
     * @param valueBytes about how much memory the value takes
     * @param value called only if there is room
     */
    public boolean offerJson(String id, String event, long valueBytes, Supplier<Object> value) {
        if (!hasRoom(valueBytes)) return false;
        if (valueBytes <= SlicedWriter.SLICE_BYTES) return offer(id, event, Json.write(value.get()));
        if (closed.get()) return true;
        Iterator<Buffer> slices = Json.writeInSlices(value.get());
        Reservation held = memory.reservation();
        held.resize(valueBytes + 4L * SlicedWriter.SLICE_BYTES);
        writeInSlices(head(id, event), slices, valueBytes, held::close);
        return true;
    }

    /** Sends a line of a {@linkplain Reply#jsonLines JSON stream} as one chunk. The caller checks {@link #hasRoom} first. */
    public void sendLine(Bytes line) {
        if (!closed.get())
            write(Buffer.buffer(line.size() + 1).appendBytes(line.unsafeArray()).appendString("\n"));
    }

    /** Sends a comment, which clients ignore, so that a dead connection is noticed. */
    public void heartbeat() {
        if (!closed.get() && waiting.get() < BUFFER_BYTES_MAX) write(Buffer.buffer(":\n\n"));
    }

    /** Sets the callback for when the stream accepts events again. */
    public void onRoom(Runnable listener) {
        onRoom = listener;
    }

    /** Sets the callback for the end of the stream. It runs once, and at once if the stream has ended. */
    public void onClose(Runnable listener) {
        onClose = listener;
        if (closed.get()) listener.run();
    }

    /** Ends the stream after what was sent. Idempotent. */
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        inTurn(() -> {
            response.end();
            return Future.succeededFuture();
        });
        ended();
    }

    /** Handles a disconnect of the client. */
    void gone() {
        if (closed.compareAndSet(false, true)) ended();
    }

    /**
     * Sets the HTTP listener's own callback, which runs once when the stream ends. Call this before sharing the stream.
     */
    void onEnd(Runnable listener) {
        onEnd = listener;
    }

    private void ended() {
        memory.cancelWait(wake);
        onEnd.run();
        onClose.run();
    }

    private void write(Buffer frame) {
        waiting.addAndGet(frame.length());
        Reservation held = memory.reservation();
        held.resize(frame.length());
        inTurn(() -> {
            // An event may be offered while another thread ends the stream.
            Future<Void> written = response.ended() ? Future.failedFuture("ended") : response.write(frame);
            written.onComplete(done -> finishWrite(done, frame.length(), held::close));
            return Future.succeededFuture();
        });
    }

    private void writeInSlices(String head, Iterator<Buffer> data, long bytes, Runnable release) {
        waiting.addAndGet(bytes);
        inTurn(() -> Future.<Void>future(onLoop -> loop.runOnContext(onLoop::complete))
                .compose(now -> response.write(head + "data: "))
                .compose(begun -> SlicedWriter.write(
                        data, stalls, (slice, last) -> response.write(last ? slice.appendString("\n\n") : slice)))
                .onComplete(done -> finishWrite(done, bytes, release)));
    }

    /** Runs a write after all earlier ones. Later writes wait for its result. */
    private void inTurn(Supplier<Future<Void>> write) {
        writes.add(write);
        stalls.start();
        if (unfinished.getAndIncrement() == 0) runWrites();
    }

    private void runWrites() {
        do {
            Future<Void> write = writes.remove().get();
            if (!write.isComplete()) {
                write.onComplete(done -> {
                    if (unfinished.decrementAndGet() > 0) runWrites();
                });
                return;
            }
        } while (unfinished.decrementAndGet() > 0);
    }

    private void finishWrite(AsyncResult<Void> written, long bytes, Runnable release) {
        release.run();
        stalls.recordProgress();
        long left = waiting.addAndGet(-bytes);
        if (written.failed()) gone();
        else if (left < BUFFER_BYTES_MAX / 2) resume();
    }

    private static String head(String id, String event) {
        return (id.isEmpty() ? "" : "id: " + oneLine(id) + "\n")
                + (event.isEmpty() ? "" : "event: " + oneLine(event) + "\n");
    }

    private static int findLineEnd(byte[] data, int start) {
        int end = start;
        while (end < data.length && data[end] != '\n' && data[end] != '\r') end++;
        return end;
    }

    private static Buffer frame(String head, byte[] data) {
        Buffer frame = Buffer.buffer(data.length + head.length() + 16).appendString(head);
        int start = 0;
        while (true) {
            int end = findLineEnd(data, start);
            frame.appendString("data: ").appendBytes(data, start, end - start).appendString("\n");
            if (end == data.length) return frame.appendString("\n");
            boolean pair = data[end] == '\r' && end + 1 < data.length && data[end + 1] == '\n';
            start = end + (pair ? 2 : 1);
        }
    }

    private static String oneLine(String text) {
        if (text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0)
            throw new IllegalArgumentException("event field: line break");
        return text;
    }
}

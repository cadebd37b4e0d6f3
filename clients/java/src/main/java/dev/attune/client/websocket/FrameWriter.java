package dev.attune.client.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Writes frames on the calling thread. Bytes that the socket does not accept immediately wait for {@link #flush}.
 * Thread-safe.
 */
final class FrameWriter {
    private static final CompletableFuture<?> SENT = CompletableFuture.completedFuture(null);
    private static final short NORMAL_CLOSURE = 1000;

    private final Wire wire;
    private final RandomGenerator masks;
    private final Room room;
    // The following fields are guarded by this.
    private ByteBuffer begun = ByteBuffer.allocate(0);
    private @Nullable ByteBuffer message;
    private @Nullable ByteBuffer pong;
    private @Nullable CompletableFuture<?> waiting;
    private boolean full;
    private boolean closed;

    /** Turns write interest on or off. While it is on, {@link #flush} is called whenever the socket is writable. */
    @FunctionalInterface
    interface Room {
        void wanted(boolean wanted);
    }

    FrameWriter(Wire wire, RandomGenerator masks, Room room) {
        this.wire = wire;
        this.masks = masks;
        this.room = room;
    }

    /** Sends a message. Must not be called again until the future has completed. */
    synchronized CompletableFuture<?> send(ByteBuffer content) throws IOException {
        if (closed) throw new ClosedChannelException();
        message = Frames.masked(Frames.BINARY, content, masks.nextInt());
        if (!full && write()) return SENT;
        waiting = new CompletableFuture<>();
        return waiting;
    }

    /** Sends a Pong. While the socket's buffer is full, only the latest Ping gets one. */
    synchronized void answerPing(ByteBuffer content) throws IOException {
        pong = Frames.masked(Frames.PONG, content, masks.nextInt());
        if (!full) write();
    }

    void flush() throws IOException {
        CompletableFuture<?> sent;
        synchronized (this) {
            if (!write()) return;
            sent = waiting;
            waiting = null;
        }
        if (sent != null) sent.complete(null);
    }

    /** Writes the pending frames, and returns whether all were written. */
    private boolean write() throws IOException {
        boolean all = (!begun.hasRemaining() && !wire.holdsOutput()) || wire.write(begun);
        if (all && pong != null) {
            begun = pong;
            pong = null;
            all = wire.write(begun);
        }
        if (all && message != null) {
            begun = message;
            message = null;
            all = wire.write(begun);
        }
        // Release the buffer, which may be large.
        if (all) begun = ByteBuffer.allocate(0);
        if (full == all) room.wanted(!all);
        full = !all;
        return all;
    }

    /** Sends a Close frame and ends TLS, unless that would have to wait. Nothing can be sent afterwards. */
    synchronized void sendClose() {
        boolean idle = !closed && !full;
        closed = true;
        if (!idle) return;
        ByteBuffer status = ByteBuffer.allocate(2).putShort(NORMAL_CLOSURE).flip();
        try {
            if (wire.write(Frames.masked(Frames.CLOSE, status, masks.nextInt()))) wire.closeOutput();
        } catch (IOException e) {
            // The connection is broken already.
        }
    }

    void close() {
        CompletableFuture<?> lost;
        synchronized (this) {
            closed = true;
            lost = waiting;
            waiting = null;
        }
        if (lost != null) lost.completeExceptionally(new ClosedChannelException());
    }
}

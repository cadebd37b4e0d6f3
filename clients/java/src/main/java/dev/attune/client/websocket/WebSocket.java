package dev.attune.client.websocket;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An open WebSocket connection. Thread-safe.
 *
 * <p>Waking a thread costs more than handling a message, so messages are not passed between threads. The sending thread
 * writes to the socket, and the reading thread calls the listener. If the listener cannot block, the
 * {@link SocketThread} reads. Otherwise a worker thread takes over the socket until the worker has been idle for a
 * moment.
 */
public final class WebSocket {
    private static final long KEEP_MILLIS = 20;

    private final SocketChannel channel;
    private final Wire wire;
    private final FrameReader frames;
    private final String subprotocol;
    private final Listener listener;
    private final Executor workers;
    private final FrameWriter writer;
    private final Events events = new Events();
    private final SelectionKey shared;
    private final AtomicBoolean closed = new AtomicBoolean();
    // The selector of the worker that currently reads the socket, if any.
    private volatile @Nullable Selector own;

    /**
     * Receives the events of a connection, on one thread at a time. As an exception, a sending thread may report that
     * the connection has closed.
     */
    public interface Listener {
        /** Returns whether handling the received data may block. */
        boolean mayBlock();

        /** Reports that bytes arrived, which may be only a part of a message. Must not block. */
        default void bytesArrived() {}

        /** Handles a message. The bytes are valid only during the call. */
        void message(byte[] bytes, int offset, int length);

        /** Reports that the connection has closed. Called once, unless {@link #close} was called first. */
        void closed(String reason);
    }

    /** A connection after a successful handshake, with any bytes that followed the server's response. */
    record Agreed(SocketChannel channel, Wire wire, FrameReader frames, String subprotocol) {}

    WebSocket(Agreed agreed, Listener listener, Executor workers, RandomGenerator masks) throws IOException {
        this.channel = agreed.channel;
        this.wire = agreed.wire;
        this.frames = agreed.frames;
        this.subprotocol = agreed.subprotocol;
        this.listener = listener;
        this.workers = workers;
        this.writer = new FrameWriter(wire, masks, wanted -> await(SelectionKey.OP_WRITE, wanted));
        this.shared = SocketThread.OF_PROCESS.add(channel, events);
    }

    /** Returns the subprotocol that the server chose; empty for none. */
    public String subprotocol() {
        return subprotocol;
    }

    /**
     * Starts delivering messages to the listener. Call this method once. The calling thread may become the first
     * worker.
     */
    public void listen() {
        work();
    }

    /** Sends a binary message without blocking. Do not send again until the future has completed. */
    public CompletableFuture<?> send(ByteBuffer message) {
        try {
            return writer.send(message);
        } catch (IOException e) {
            events.fail(e);
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Closes the connection immediately. Sends a Close frame if that does not block, and does not wait for a response. */
    public void close() {
        if (closed.compareAndSet(false, true)) release();
    }

    private void end(String reason) {
        if (!closed.compareAndSet(false, true)) return;
        try {
            listener.closed(reason);
        } finally {
            release();
        }
    }

    /** Releases the socket. The JDK closes it only after every selector has deregistered it. */
    private void release() {
        writer.sendClose();
        closeQuietly(channel);
        closeQuietly(own);
        shared.selector().wakeup();
        writer.close();
    }

    private static void closeQuietly(@Nullable Closeable resource) {
        try {
            if (resource != null) resource.close();
        } catch (IOException e) {
            // The resource is no longer needed either way.
        }
    }

    private void await(int operation, boolean wanted) {
        if (wanted) shared.interestOpsOr(operation);
        else shared.interestOpsAnd(~operation);
        if (wanted) shared.selector().wakeup();
    }

    /** Delivers the received messages and those that follow shortly, then returns the socket to the shared thread. */
    private void work() {
        try {
            handOnAll();
            try (Selector selector = Selector.open()) {
                own = selector;
                channel.register(selector, SelectionKey.OP_READ);
                long needed = System.nanoTime();
                while (System.nanoTime() - needed < TimeUnit.MILLISECONDS.toNanos(KEEP_MILLIS)
                        && selector.select(ready -> {}, KEEP_MILLIS) > 0) {
                    read();
                    if (listener.mayBlock()) needed = System.nanoTime();
                    handOnAll();
                }
            }
            own = null;
            await(SelectionKey.OP_READ, true);
        } catch (IOException | RuntimeException | Error e) {
            events.fail(e);
        }
    }

    private void handOnAll() throws IOException {
        frames.handOn(events);
        while (wire.holdsInput()) {
            read();
            frames.handOn(events);
        }
        // Clear the interrupt flag. The listener may have set it, and select would then return immediately.
        Thread.interrupted();
    }

    private void readShared() throws IOException {
        do {
            read();
            if (listener.mayBlock()) {
                await(SelectionKey.OP_READ, false);
                workers.execute(this::work);
                return;
            }
            frames.handOn(events);
        } while (wire.holdsInput());
    }

    private void read() throws IOException {
        int count = wire.read(frames.room());
        if (count < 0) throw new EOFException("the connection was closed");
        if (count > 0) listener.bytesArrived();
        if (wire.holdsOutput()) writer.flush();
    }

    private final class Events implements SocketThread.Served, FrameReader.Sink {
        @Override
        public void ready(SelectionKey key) {
            try {
                if (key.isWritable()) writer.flush();
                // A socket error marks the key as ready for all operations in its interest set, and for no others.
                if (key.isReadable()) readShared();
            } catch (IOException | RuntimeException | Error e) {
                fail(e);
            }
        }

        @Override
        public void fail(Throwable failure) {
            end(
                    failure instanceof IOException && failure.getMessage() != null
                            ? failure.getMessage()
                            : failure.toString());
        }

        @Override
        public void message(byte[] bytes, int offset, int length) {
            if (!closed.get()) listener.message(bytes, offset, length);
        }

        @Override
        public void ping(ByteBuffer content) {
            try {
                writer.answerPing(content);
            } catch (IOException e) {
                fail(e);
            }
        }

        @Override
        public void closing(String reason) {
            end(reason);
        }
    }
}

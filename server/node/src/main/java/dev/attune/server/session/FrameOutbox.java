package dev.attune.server.session;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.SlicedWriter;
import dev.attune.http.memory.StalledClientMonitor;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.SessionProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import io.vertx.core.internal.http.WebSocketInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The queue of frames for one client. Any thread may add frames. The socket's event loop writes them, and batches those
 * that accumulated while it was busy or writing into one message.
 */
final class FrameOutbox {
    private final ServerWebSocket socket;
    private final ChannelHandlerContext channel;
    private final Context loop;
    private final Runnable drained;
    private final MemoryPool memory;
    private final SessionMetrics metrics;
    private final StalledClientMonitor stalls;
    private final ConcurrentLinkedQueue<Item> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    // One instance, so that the session waits in the pool only once.
    private final Runnable wake = this::wake;
    private volatile boolean closed;

    /** @param drained called on the loop after each write, when bytes have left the queue */
    FrameOutbox(ServerWebSocket socket, Context loop, Runnable drained, MemoryPool memory, SessionMetrics metrics) {
        this.metrics = metrics;
        this.memory = memory;
        this.socket = socket;
        this.channel = ((WebSocketInternal) socket).channelHandlerContext();
        this.loop = loop;
        this.drained = drained;
        this.stalls = StalledClientMonitor.forConnection(memory, channel.channel(), waitingBytes::get);
    }

    /** Head and body of one frame; the body may be shared with other clients. */
    private record Item(byte[] head, byte[] body, Runnable release) {
        int size() {
            return head.length + body.length;
        }

        void appendTo(ByteBuf message) {
            message.writeBytes(FrameBatch.toPrefix(size())).writeBytes(head).writeBytes(body);
        }
    }

    private static final byte[] NOTHING = new byte[0];

    void add(byte[] frame) {
        add(NOTHING, frame);
    }

    void add(byte[] head, byte[] body) {
        Runnable release = closed ? null : stalls.hold(body);
        if (release == null) return;
        waitingBytes.addAndGet((long) head.length + body.length);
        queue.add(new Item(head, body, release));
        if (closed) close();
        else schedule();
        stalls.start();
    }

    /** Returns whether the node has memory for a stream's frame. If not, the session is notified as when frames have drained. */
    boolean hasRoom(byte[] body) {
        return memory.holds(body) || memory.mayQueue(waitingBytes.get(), body.length, wake);
    }

    private void wake() {
        loop.runOnContext(go -> drained.run());
    }

    /** Returns the queued bytes, including those of the write in progress. */
    long waitingBytes() {
        return waitingBytes.get();
    }

    void close() {
        closed = true;
        memory.cancelWait(wake);
        for (Item item = queue.poll(); item != null; item = queue.poll()) item.release.run();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) loop.runOnContext(go -> write());
    }

    /** Runs on the event loop. The thread that set {@link #scheduled} has the only write until the flag is cleared. */
    private void write() {
        if (socket.isClosed()) close();
        Item first = queue.poll();
        if (first == null) {
            scheduled.set(false);
            if (!closed && !queue.isEmpty()) schedule();
            return;
        }
        List<Item> items = new ArrayList<>(List.of(first));
        Future<Void> written =
                first.size() > SessionProtocol.BATCH_BYTES_TARGET ? writeInFragments(first) : writeBatch(items);
        metrics.countSent(items.size());
        written.onComplete(done -> {
            stalls.recordProgress();
            for (Item each : items) {
                waitingBytes.addAndGet(-each.size());
                each.release.run();
            }
            scheduled.set(false);
            if (!queue.isEmpty()) schedule();
            drained.run();
        });
    }

    /** Adds queued frames to the one in {@code items} while they fit, and writes all as one message. */
    private Future<Void> writeBatch(List<Item> items) {
        // The socket would copy a message from the heap into such a buffer.
        ByteBuf message = channel.alloc()
                .ioBuffer((int) Math.min(waitingBytes.get() * 9 / 8 + 8, SessionProtocol.BATCH_BYTES_TARGET));
        items.getFirst().appendTo(message);
        for (Item next = queue.peek();
                next != null && message.readableBytes() + next.size() <= SessionProtocol.BATCH_BYTES_TARGET;
                next = queue.peek()) {
            // Another thread may close the session and empty the queue.
            Item item = queue.poll();
            if (item == null) break;
            items.add(item);
            item.appendTo(message);
        }
        Promise<Void> written = Promise.promise();
        channel.writeAndFlush(new BinaryWebSocketFrame(message)).addListener(sentOrLost -> written.complete());
        return written.future();
    }

    /** Writes a large frame without copying its body, which other sessions may share. */
    private Future<Void> writeInFragments(Item item) {
        Buffer start = Buffer.buffer(FrameBatch.toPrefix(item.size())).appendBytes(item.head);
        return socket.writeFrame(WebSocketFrame.binaryFrame(start, false))
                .compose(begun -> SlicedWriter.write(
                        item.body,
                        stalls,
                        (slice, last) -> socket.writeFrame(WebSocketFrame.continuationFrame(slice, last))));
    }
}

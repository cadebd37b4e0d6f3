package dev.attune.server.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Limits the TLS handshakes that a node computes at once. Without a limit, a reconnecting fleet makes every handshake outlast its
 * client's timeout, and the node works only for clients that have left. Thread-safe.
 *
 * <p>The other handshakes wait in order of arrival. In a long queue, SDK clients are disconnected before they time out, and retry. That
 * keeps the wait short for probes and commands, which do not retry. A permit covers only the node's own work, so a slow or silent
 * client cannot hold one.
 */
final class HandshakeLimit {
    /** Leaves most of the SDK's connect timeout for the handshake itself. */
    static final long WAIT_MILLIS = 500;
    /** Nobody is disconnected from a queue of this length, which a node that has just started may be slow to serve. */
    static final int SHORT_QUEUE = 16;

    /** A new connection needs the node's threads for its hello, for its last handshake message, and for its first request. */
    static final int STEPS = 3;

    private static final int HANDSHAKE_RECORD = 22;
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int BUFFERED_BYTES_MAX = 32 << 10;
    /** The ALPN extension of the SDK. Probes and browsers also offer HTTP/2, and the CLI sends none. */
    private static final byte[] ONLY_HTTP_1 = "\0\20\0\13\0\11\10http/1.1".getBytes(StandardCharsets.US_ASCII);

    private final Executor workers;
    // Guarded by this.
    private final Set<ChannelHandlerContext> queue = new LinkedHashSet<>();
    private int permits;

    /** @param workers the pool that computes handshakes, in order of submission */
    HandshakeLimit(int permits, Executor workers) {
        this.permits = permits;
        this.workers = workers;
    }

    /** Applies the limit to a connection that has read nothing yet. It has no effect on one without TLS. */
    void install(Channel connection) {
        connection.pipeline().addFirst(new ClientHelloBuffer());
    }

    private synchronized void enqueue(ChannelHandlerContext connection) {
        queue.add(connection);
        admitNext();
    }

    private synchronized void dequeue(ChannelHandlerContext connection) {
        queue.remove(connection);
    }

    private synchronized boolean dequeueIfCrowded(ChannelHandlerContext connection) {
        return queue.size() > SHORT_QUEUE && queue.remove(connection);
    }

    private synchronized void release() {
        permits++;
        admitNext();
    }

    private void admitNext() {
        if (permits == 0 || queue.isEmpty()) return;
        ChannelHandlerContext next = queue.iterator().next();
        queue.remove(next);
        permits--;
        next.executor().execute(() -> {
            // The TLS handler now gets the buffered bytes and submits its task.
            if (!next.isRemoved()) next.pipeline().remove(next.handler());
            releaseAfter(STEPS, next.executor());
        });
    }

    /** Follows the connection's work through the queues of its threads, so the permit returns as fast as the node works. */
    private void releaseAfter(int steps, Executor eventLoop) {
        if (steps == 0) release();
        else workers.execute(() -> eventLoop.execute(() -> releaseAfter(steps - 1, eventLoop)));
    }

    /** Holds back a connection's first bytes until it is removed from the pipeline. */
    private final class ClientHelloBuffer extends ByteToMessageDecoder {
        private boolean queued;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
            if (bytes.getByte(bytes.readerIndex()) != HANDSHAKE_RECORD) {
                context.pipeline().remove(this);
            } else if (bytes.readableBytes() > BUFFERED_BYTES_MAX) {
                context.close();
            } else if (!queued && hasWholeRecord(bytes)) {
                queued = true;
                enqueue(context);
                if (ByteBufUtil.indexOf(Unpooled.wrappedBuffer(ONLY_HTTP_1), bytes) >= 0)
                    context.executor().schedule(() -> closeIfCrowded(context), WAIT_MILLIS, TimeUnit.MILLISECONDS);
            }
        }

        private static boolean hasWholeRecord(ByteBuf bytes) {
            int bodyBytes = bytes.readableBytes() - RECORD_HEADER_BYTES;
            return bodyBytes >= 0
                    && bodyBytes >= bytes.getUnsignedShort(bytes.readerIndex() + RECORD_HEADER_BYTES - Short.BYTES);
        }

        private void closeIfCrowded(ChannelHandlerContext context) {
            if (dequeueIfCrowded(context)) context.close();
        }

        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            if (queued) dequeue(context);
        }
    }
}

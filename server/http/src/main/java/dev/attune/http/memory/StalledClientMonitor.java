package dev.attune.http.memory;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.AbstractNioChannel;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects a client that has stopped reading while other clients need the memory of its queued responses. Without that need, a
 * client may pause for any time. Thread-safe.
 */
public final class StalledClientMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StalledClientMonitor.class);
    private static final int TIMEOUT_SECONDS = 5;
    // INTERNAL_ERROR, after which etcd's clients resume their watches.
    private static final int RESET_CODE = 2;
    private static final int TOLERATED_MESSAGES = 64;

    private final MemoryPool memory;
    private final Channel channel;
    private final LongSupplier queuedBytes;
    private final Runnable disconnect;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicInteger stalledSeconds = new AtomicInteger();
    private final AtomicInteger queuedMessages = new AtomicInteger();
    private final AtomicBoolean flooded = new AtomicBoolean();

    private StalledClientMonitor(MemoryPool memory, Channel channel, LongSupplier queuedBytes, Runnable disconnect) {
        this.memory = memory;
        this.channel = channel;
        this.queuedBytes = queuedBytes;
        this.disconnect = disconnect;
    }

    /** Returns a monitor that closes the connection. */
    public static StalledClientMonitor forConnection(MemoryPool memory, Channel channel, LongSupplier queuedBytes) {
        // The pipeline's handlers would wait for the queued data before they close.
        return new StalledClientMonitor(
                memory,
                channel,
                queuedBytes,
                () -> channel.pipeline().firstContext().close());
    }

    /** Returns a monitor that ends one response. Other streams of an HTTP/2 connection continue. */
    public static StalledClientMonitor forResponse(
            MemoryPool memory, HttpServerRequest request, LongSupplier queuedBytes) {
        Channel channel = ((ConnectionBase) request.connection()).channel();
        return request.version() == HttpVersion.HTTP_2
                ? new StalledClientMonitor(
                        memory, channel, queuedBytes, () -> request.response().reset(RESET_CODE))
                : forConnection(memory, channel, queuedBytes);
    }

    /** Monitors the client if much data is queued for it. Call this after queuing data. */
    public void start() {
        if (queuedBytes.getAsLong() > MemoryPool.SMALL_BYTES
                && channel.isOpen()
                && scheduled.compareAndSet(false, true)) channel.eventLoop().schedule(this::check, 1, TimeUnit.SECONDS);
    }

    /**
     * Counts a message for the client until the result is run. A client can request small responses faster than a timeout would stop it.
     * If those fill the pool, this disconnects a client that has many of them queued, and returns null from then on.
     */
    public @Nullable Runnable hold(byte[] message) {
        if (queuedMessages.get() > TOLERATED_MESSAGES
                && memory.isFullOfSmallAmounts()
                && flooded.compareAndSet(false, true)) {
            memory.countRefusal();
            eventLoop().execute(this::disconnect);
        }
        if (flooded.get()) return null;
        queuedMessages.incrementAndGet();
        Runnable release = memory.hold(message);
        return () -> {
            queuedMessages.decrementAndGet();
            release.run();
        };
    }

    /** Records that the socket has taken some data. */
    public void recordProgress() {
        stalledSeconds.set(0);
    }

    EventLoop eventLoop() {
        return channel.eventLoop();
    }

    private void disconnect() {
        LOG.warn(
                "event=stalled-client-disconnected address={} queuedBytes={}",
                channel.remoteAddress(),
                queuedBytes.getAsLong());
        disconnect.run();
    }

    private void check() {
        // The kernel reports a socket as writable only after megabytes have left it. An attempt to write sees slower
        // progress too.
        if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe socket) socket.forceFlush();
        long queued = queuedBytes.getAsLong();
        if (queued > MemoryPool.SMALL_BYTES
                && channel.isOpen()
                && stalledSeconds.incrementAndGet() > TIMEOUT_SECONDS
                && memory.isContended()) {
            disconnect();
            return;
        }
        scheduled.set(false);
        start();
    }
}

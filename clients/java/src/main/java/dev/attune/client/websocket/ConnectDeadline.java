package dev.attune.client.websocket;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * Lets one thread wait on a connecting channel, with a single deadline for all steps. The thread's own work between two waits postpones
 * the deadline: the first TLS handshake of a JVM with little CPU takes seconds, which says nothing about the server.
 */
final class ConnectDeadline implements Closeable {
    private final SocketChannel channel;
    private final Selector selector = Selector.open();
    private long untilNanos;
    private long workingSinceNanos = System.nanoTime();

    ConnectDeadline(SocketChannel channel, long untilNanos) throws IOException {
        this.channel = channel;
        this.untilNanos = untilNanos;
    }

    /** Blocks until the channel is ready for {@code operation}, a {@link SelectionKey} constant. */
    void await(int operation) throws IOException {
        channel.register(selector, operation);
        untilNanos += System.nanoTime() - workingSinceNanos;
        long left;
        do {
            left = requireTimeLeft();
        } while (selector.select(ready -> {}, TimeUnit.NANOSECONDS.toMillis(left) + 1) == 0);
        workingSinceNanos = System.nanoTime();
    }

    /** Returns the nanoseconds left, or throws when there are none. */
    long requireTimeLeft() throws SocketTimeoutException {
        long left = untilNanos - System.nanoTime();
        if (left <= 0) throw new SocketTimeoutException();
        return left;
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }
}

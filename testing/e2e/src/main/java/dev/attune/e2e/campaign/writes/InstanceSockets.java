package dev.attune.e2e.campaign.writes;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Relays the connections of one instance, in the role of its operating system. To the node, {@link #close} looks like a killed process
 * and {@link #freeze} like a stopped one. Thread-safe.
 */
final class InstanceSockets implements AutoCloseable {
    private static final int BUFFER_BYTES = 8_192;

    private final AsynchronousChannelGroup group;
    private final List<String> endpoints = new ArrayList<>();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Boolean> thawed = CompletableFuture.completedFuture(true);
    private volatile boolean closed;
    private volatile Runnable onReconnecting = () -> {};

    InstanceSockets(AsynchronousChannelGroup group, List<String> nodes) throws IOException {
        this.group = group;
        for (String each : nodes) {
            URI node = URI.create(each);
            var listener = AsynchronousServerSocketChannel.open(group)
                    .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            open.add(listener);
            endpoints.add("http://localhost:" + ((InetSocketAddress) listener.getLocalAddress()).getPort());
            accept(listener, new InetSocketAddress(node.getHost(), node.getPort()));
        }
    }

    /** Returns one address for each node. */
    List<String> endpoints() {
        return List.copyOf(endpoints);
    }

    /** Calls a listener whenever a connection is opened or closed from now on. */
    void onReconnecting(Runnable listener) {
        onReconnecting = listener;
    }

    /** Breaks the connections, and goes on accepting new ones. */
    void cut() {
        disconnect(listConnections());
    }

    /** Returns whether both ends have closed every connection, so that nothing is left to relay. */
    boolean isDrained() {
        return listConnections().isEmpty();
    }

    private List<Closeable> listConnections() {
        return open.stream().filter(AsynchronousSocketChannel.class::isInstance).toList();
    }

    void freeze() {
        thawed = new CompletableFuture<>();
    }

    void thaw() {
        thawed.complete(true);
    }

    void awaitThaw() {
        thawed.join();
    }

    private void accept(AsynchronousServerSocketChannel listener, InetSocketAddress node) {
        listener.accept(List.of(listener), this.<AsynchronousSocketChannel>then(client -> {
            onReconnecting.run();
            connect(client, node);
            accept(listener, node);
        }));
    }

    private void connect(AsynchronousSocketChannel client, InetSocketAddress node) {
        try {
            var server = AsynchronousSocketChannel.open(group);
            List<Closeable> both = List.of(client, server);
            open.addAll(both);
            if (closed) closeAll(both);
            client.setOption(StandardSocketOptions.TCP_NODELAY, true);
            server.setOption(StandardSocketOptions.TCP_NODELAY, true);
            server.connect(node, both, then(connected -> {
                read(client, server, ByteBuffer.allocate(BUFFER_BYTES));
                read(server, client, ByteBuffer.allocate(BUFFER_BYTES));
            }));
        } catch (IOException e) {
            closeAll(List.of(client));
        }
    }

    private void read(AsynchronousSocketChannel from, AsynchronousSocketChannel to, ByteBuffer buffer) {
        from.read(buffer.clear(), List.of(from, to), this.<Integer>then(count -> {
            if (count < 0) disconnect(List.of(from, to));
            else write(from, to, buffer.flip());
        }));
    }

    private void write(AsynchronousSocketChannel from, AsynchronousSocketChannel to, ByteBuffer buffer) {
        // A failure closes nothing, because the other direction may still have a goodbye to read.
        to.write(buffer, List.of(), then(count -> {
            if (buffer.hasRemaining()) write(from, to, buffer);
            else read(from, to, buffer);
        }));
    }

    /** Returns a handler that waits for the end of a freeze. After a failure, it closes the channels that are attached. */
    private <T> CompletionHandler<T, List<Closeable>> then(Consumer<T> next) {
        return new CompletionHandler<>() {
            @Override
            public void completed(T result, List<Closeable> channels) {
                var unused = thawed.thenRun(() -> next.accept(result));
            }

            @Override
            public void failed(Throwable failure, List<Closeable> channels) {
                var unused = thawed.thenRun(() -> disconnect(channels));
            }
        };
    }

    private void disconnect(List<Closeable> channels) {
        if (!closed) onReconnecting.run();
        closeAll(channels);
    }

    private void closeAll(Collection<Closeable> channels) {
        for (Closeable each : channels) {
            open.remove(each);
            try {
                each.close();
            } catch (IOException e) {
                // The descriptor is released all the same.
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        closeAll(open);
        thaw();
    }
}

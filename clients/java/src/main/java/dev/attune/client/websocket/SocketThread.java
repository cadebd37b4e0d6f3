package dev.attune.client.websocket;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A selector thread shared by many sockets. It starts with the first one and exits after the last. Thread-safe. */
final class SocketThread {
    static final SocketThread OF_PROCESS = new SocketThread();

    // Poll, because a socket that this thread closes itself may be deregistered without waking it.
    private static final long LOOK_MILLIS = 1_000;

    // Guarded by this.
    private @Nullable Selector running;

    /** The handler of a socket. Called on the selector thread, and must not block or throw. */
    interface Served {
        void ready(SelectionKey key);

        /** Reports that the selector thread has failed. */
        void fail(Throwable failure);
    }

    /**
     * Registers a channel with an empty interest set. A caller that changes the key or closes the channel must wake the
     * selector.
     */
    synchronized SelectionKey add(SocketChannel channel, Served served) throws IOException {
        Selector selector = running;
        if (selector == null) running = selector = start();
        try {
            return channel.register(selector, 0, served);
        } finally {
            selector.wakeup();
        }
    }

    private Selector start() throws IOException {
        Selector selector = Selector.open();
        try {
            Thread thread = new Thread(null, () -> serve(selector), "attune-sockets", 0, false);
            thread.setDaemon(true);
            thread.setContextClassLoader(null);
            thread.start();
            return selector;
        } catch (RuntimeException | Error e) {
            selector.close();
            throw e;
        }
    }

    private void serve(Selector selector) {
        try (selector) {
            serveUntilEmpty(selector);
        } catch (IOException e) {
            // Closing the selector failed, but no socket uses it any more.
        }
    }

    private void serveUntilEmpty(Selector selector) {
        try {
            do {
                selector.select(key -> ((Served) key.attachment()).ready(key), LOOK_MILLIS);
                // Clear the interrupt flag: nobody may stop a shared thread, and select would return immediately.
                Thread.interrupted();
            } while (!endsWith(selector));
        } catch (IOException | RuntimeException | Error e) {
            synchronized (this) {
                running = null;
            }
            for (SelectionKey key : selector.keys()) ((Served) key.attachment()).fail(e);
        }
    }

    private synchronized boolean endsWith(Selector selector) {
        if (!selector.keys().isEmpty()) return false;
        running = null;
        return true;
    }
}

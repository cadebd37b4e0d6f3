package dev.attune.ports;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP proxy on loopback. Thread-safe. */
public final class CrashableLink implements Closeable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final AtomicLong receivedBytes = new AtomicLong();
    private volatile boolean down;

    /** @param target {@code host:port} */
    public CrashableLink(String target) throws IOException {
        URI address = URI.create("tcp://" + target);
        threads.execute(() -> accept(address));
    }

    public String endpoint() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(URI target) {
        try {
            while (true) {
                Socket near = listener.accept();
                if (down) {
                    near.close();
                    continue;
                }
                Socket far = new Socket(target.getHost(), target.getPort());
                sockets.addAll(List.of(near, far));
                threads.submit(() -> copy(near, far, new AtomicLong()));
                threads.submit(() -> copy(far, near, receivedBytes));
            }
        } catch (IOException closed) {
            threads.shutdown();
        }
    }

    private static long copy(Socket from, Socket to, AtomicLong copied) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[8_192];
            for (int count = from.getInputStream().read(buffer);
                    count >= 0;
                    count = from.getInputStream().read(buffer)) {
                copied.addAndGet(count);
                to.getOutputStream().write(buffer, 0, count);
            }
            return copied.get();
        }
    }

    /** Ends the connections at once, as the death of the client's process would. */
    public void crash() throws IOException {
        close();
        cut();
    }

    /** Ends the connections, and refuses new ones until {@link #restore}. */
    public void cut() throws IOException {
        down = true;
        for (Socket each : sockets) each.close();
    }

    public void restore() {
        down = false;
    }

    /** Returns the bytes that the clients have received. */
    public long receivedBytes() {
        return receivedBytes.get();
    }

    /** Accepts no more connections. The open ones still deliver what was sent. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}

package dev.attune.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** What may stand between two members: connections that go silent, and slow lines. Loopback only. */
public final class LoopbackProxy implements Closeable {
    private static final int PIECE_BYTES = 8 << 10;

    private final ServerSocket server;
    private final InetSocketAddress target;
    private final List<Pipe> pipes = new CopyOnWriteArrayList<>();
    private final AtomicLong carried = new AtomicLong();
    private volatile long nanosForEachByte;
    private volatile long delayNanos;
    private volatile boolean closed;

    /** One connection. */
    private static final class Pipe {
        private final Socket near;
        private final Socket far;
        private volatile boolean silent;

        private Pipe(Socket near, Socket far) {
            this.near = near;
            this.far = far;
        }
    }

    public LoopbackProxy(InetSocketAddress target) throws IOException {
        this.target = target;
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        run(this::accept);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    /** The connections there are pass nothing on any more and stay open; new ones work. */
    public void silence() {
        for (Pipe pipe : pipes) pipe.silent = true;
    }

    /** How many connections were made. */
    public int connections() {
        return pipes.size();
    }

    /** How many bytes were passed on. */
    public long carried() {
        return carried.get();
    }

    /** Carries at most so many bytes a second each way on each connection. */
    public void limit(long bytesASecond) {
        nanosForEachByte = TimeUnit.SECONDS.toNanos(1) / bytesASecond;
    }

    /** Delays each piece of data by this time, in both directions. */
    void delay(Duration oneWay) {
        delayNanos = oneWay.toNanos();
    }

    private static void run(Runnable work) {
        Thread thread = new Thread(work, "loopback-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!closed) {
            try {
                Socket near = server.accept();
                Pipe pipe = new Pipe(near, new Socket(target.getAddress(), target.getPort()));
                pipes.add(pipe);
                run(() -> copy(pipe, pipe.near, pipe.far));
                run(() -> copy(pipe, pipe.far, pipe.near));
            } catch (IOException e) {
                // The target is down; who connected will see its connection end with this proxy's.
            }
        }
    }

    private void copy(Pipe pipe, Socket from, Socket to) {
        try (from;
                to;
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            byte[] bytes = new byte[PIECE_BYTES];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                if (pipe.silent) continue;
                long due = System.nanoTime() + delayNanos;
                while (System.nanoTime() - due < 0) LockSupport.parkNanos(due - System.nanoTime());
                long free = System.nanoTime() + count * nanosForEachByte;
                out.write(bytes, 0, count);
                carried.addAndGet(count);
                while (System.nanoTime() - free < 0) LockSupport.parkNanos(free - System.nanoTime());
            }
        } catch (IOException e) {
            // One end is gone, and so is the other one now.
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        server.close();
        for (Pipe pipe : pipes) {
            pipe.near.close();
            pipe.far.close();
        }
    }
}

package dev.attune.client.session;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Calls the listeners of one client, one at a time. Listeners may block. They run with the context class loader of the
 * thread that created the queue. Thread-safe.
 */
public final class ListenerQueue implements Executor, AutoCloseable {
    private final Executor threads;
    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
    // The following fields are guarded by this.
    private final Queue<Runnable> calls = new ArrayDeque<>();
    private boolean running;
    private boolean closed;

    /** Creates a queue that uses the threads shared by all clients in this process. */
    public ListenerQueue() {
        this(SharedThreads.OF_PROCESS);
    }

    ListenerQueue(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable call) {
        synchronized (this) {
            if (closed) throw new RejectedExecutionException("client is closed");
            calls.add(call);
            if (running) return;
            running = true;
        }
        try {
            threads.execute(this::callAll);
        } catch (RuntimeException | Error e) {
            // No thread could be started. The next call tries again.
            synchronized (this) {
                running = false;
            }
            throw e;
        }
    }

    private void callAll() {
        Thread thread = Thread.currentThread();
        thread.setContextClassLoader(loader);
        for (Runnable call = next(); call != null; call = next()) {
            try {
                call.run();
            } catch (Throwable e) {
                thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            }
            // Clear the interrupt flag, so that one listener's interrupt does not affect the next.
            Thread.interrupted();
        }
        thread.setContextClassLoader(null);
    }

    private synchronized @Nullable Runnable next() {
        Runnable call = calls.poll();
        running = call != null;
        return call;
    }

    /** Refuses new calls. Calls that are already queued still run. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}

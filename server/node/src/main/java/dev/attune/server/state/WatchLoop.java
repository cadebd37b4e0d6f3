package dev.attune.server.state;

import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.Store;
import dev.attune.store.WatchHub;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the watch hub: after each batch, and on its own thread while there is more to deliver. It holds the state's
 * read lock for one step at a time. Requests to the hub are queued, so a sink may close its own watch.
 */
public final class WatchLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchLoop.class);
    private static final long PROGRESS_NANOS = 1_000_000_000;
    private static final long CLOSE_MILLIS_MAX = 5_000;

    // Notifying more watchers inline would delay the responses to the writers of a batch.
    private static final int INLINE_WATCHERS_MAX = 64;
    private static final int REQUESTS_PER_STEP = 20_000;

    private final StateHost host;
    private final ReentrantLock stepping = new ReentrantLock();
    private final WatchHub hub;
    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Consumer<Throwable> onFatal;
    private final Thread thread;
    private volatile boolean signalled;
    private volatile boolean closed;
    private volatile int watchers;
    private volatile int behind;
    private volatile boolean catchingUp;

    public WatchLoop(StateHost host, String node, Consumer<Throwable> onFatal) {
        this.host = host;
        this.onFatal = onFatal;
        this.hub = new WatchHub(
                host.store(),
                Math.max(Store.RESULT_BYTES_MAX * 3 / 4, host.memory().readBytesMax() / 2),
                ThreadLocalRandom.current().nextLong());
        this.thread = new Thread(this::run, "attune-watch-" + node);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** A batch was applied. A few watchers are notified on the caller's thread, which is less work than waking another. */
    public void applied() {
        if (catchingUp || watchers > INLINE_WATCHERS_MAX || !stepping.tryLock()) {
            signal();
            return;
        }
        try {
            if (!closed && step()) signal();
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            stepping.unlock();
        }
    }

    /** Wakes the loop, because there is something new to deliver. */
    public void signal() {
        if (signalled) return;
        signalled = true;
        LockSupport.unpark(thread);
    }

    public int watcherCount() {
        return watchers;
    }

    /** Returns how many watchers are catching up or waiting for their receiver. The value is up to a second old. */
    public int behindCount() {
        return behind;
    }

    public Handle open(WatchSpec spec, WatchSink sink) {
        // "From now on" means from this call on, not from when the loop gets to it.
        long from = spec.startRevision() > 0 ? spec.startRevision() : host.revision() + 1;
        WatchSpec exact = new WatchSpec(
                spec.range(),
                from,
                spec.previous(),
                spec.puts(),
                spec.deletes(),
                spec.progress(),
                spec.fragmentBytesMax());
        Handle handle = new Handle();
        queuedTask(() -> {
            if (!handle.closed) handle.id = hub.open(exact, message -> handle.closed || sink.offer(message));
        });
        return handle;
    }

    private void queuedTask(Runnable queuedTask) {
        tasks.add(queuedTask);
        // A sink's request runs at the end of the step that called the sink.
        if (!stepping.isHeldByCurrentThread()) signal();
    }

    /** A client can repeat a request for all its watches faster than the loop handles it. */
    private void queueOnce(AtomicBoolean queued, Runnable request) {
        if (!queued.compareAndSet(false, true)) return;
        queuedTask(() -> {
            queued.set(false);
            request.run();
        });
    }

    private void run() {
        long lastProgress = System.nanoTime();
        try {
            while (!closed) {
                signalled = false;
                boolean more = step();
                long now = System.nanoTime();
                if (now - lastProgress >= PROGRESS_NANOS) {
                    lastProgress = now;
                    tasks.add(hub::progress);
                    tasks.add(() -> behind = hub.behindCount());
                    more = true;
                }
                if (!more && !signalled && tasks.isEmpty())
                    LockSupport.parkNanos(this, PROGRESS_NANOS - (now - lastProgress));
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /** A failure here means that the state cannot be read, so the member must stop. */
    private void fail(Throwable failure) {
        LOG.error("event=watch-loop-failed", failure);
        onFatal.accept(failure);
    }

    private void runTasks() {
        for (int i = 0; i < REQUESTS_PER_STEP && !tasks.isEmpty(); i++)
            tasks.remove().run();
    }

    private boolean step() {
        stepping.lock();
        host.lockForReading();
        try {
            runTasks();
            catchingUp = hub.advance();
            if (!catchingUp && !tasks.isEmpty()) {
                runTasks();
                catchingUp = hub.advance();
            }
            watchers = hub.watcherCount();
            return catchingUp || !tasks.isEmpty();
        } finally {
            host.unlockAfterReading();
            stepping.unlock();
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        if (Thread.currentThread() == thread) return;
        try {
            thread.join(CLOSE_MILLIS_MAX);
            if (stepping.tryLock(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)) stepping.unlock();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The handle by which other threads control one watch. */
    public final class Handle implements Keyspace.Watch {
        // Written and read within steps only.
        private long id;
        private final AtomicBoolean resumeQueued = new AtomicBoolean();
        private final AtomicBoolean progressQueued = new AtomicBoolean();
        private volatile boolean closed;

        @Override
        public void resume() {
            queueOnce(resumeQueued, () -> hub.resume(id));
        }

        public boolean closed() {
            return closed;
        }

        /** Reports that this node has caught up with the cluster, so that a watch from a future revision is refused. */
        public void upToDate() {
            queuedTask(() -> hub.refuseAhead(id));
        }

        @Override
        public void requestProgress() {
            queueOnce(progressQueued, () -> hub.requestProgress(id));
        }

        @Override
        public void close() {
            if (closed) return;
            closed = true;
            queuedTask(() -> hub.cancel(id));
        }

        @Override
        public void close(Runnable freed) {
            close();
            queuedTask(freed);
        }
    }
}

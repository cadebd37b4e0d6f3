package dev.attune.client.session;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The timer thread of a session. It ticks often while work is in progress, and rarely while the session is idle. */
public final class Ticker implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Ticker.class.getName());
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Session session;
    private final Thread thread = new Thread(this::run, "attune-session");
    private volatile boolean resting;
    private volatile boolean closed;

    private Ticker(Session session) {
        this.session = session;
    }

    public static Ticker start(Session session) {
        Ticker ticker = new Ticker(session);
        session.onWork(ticker::wake);
        ticker.thread.setDaemon(true);
        ticker.thread.start();
        return ticker;
    }

    private void wake() {
        if (resting || session.isLost()) LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed) {
            try {
                session.tick();
            } catch (Throwable e) {
                // Keep running: without this thread, the client would never reconnect.
                LOG.log(System.Logger.Level.ERROR, "a step of the connection failed; it goes on with the next", e);
            }
            // Clear the interrupt flag. A callback may have set it, and parking would then return immediately.
            Thread.interrupted();
            // Set before the idle check, so that work which the check misses wakes this thread.
            resting = true;
            if (session.isIdle()) LockSupport.parkNanos(this, IDLE_NANOS);
            boolean idle = session.isIdle();
            resting = false;
            if (!idle)
                LockSupport.parkNanos(this, Math.max(PAUSE_NANOS_MIN, Math.min(BUSY_NANOS, session.dialInNanos())));
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}

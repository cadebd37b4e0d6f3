package dev.attune.http.memory;

import java.util.concurrent.atomic.AtomicLong;

/** Memory that one request or cache holds in a {@link MemoryShare}. After {@link #close} it stays empty. Thread-safe. */
public final class Reservation implements AutoCloseable {
    private static final long CLOSED = -1;

    private final MemoryShare share;
    private final AtomicLong bytes = new AtomicLong();

    Reservation(MemoryShare share) {
        this.share = share;
    }

    /** Returns the size of the whole share. */
    public long limit() {
        return share.limit();
    }

    /** Returns the reserved size. */
    public long bytes() {
        return Math.max(0, bytes.get());
    }

    /**
     * Changes the size, or fails with {@code OVERLOADED} if the share has no room. A running bulk request may overdraw the share by half,
     * which its turn covers. Otherwise the requests that wait behind it could cause its refusal after a long wait.
     */
    public void require(long to) {
        if (tryResize(to)) return;
        if (!ReadAccount.hasTurn() || share.used() - bytes() + to > limit() + limit() / 2) throw share.refusal();
        resize(to);
    }

    /** Changes the size if the share has room, and returns whether it had. */
    public boolean tryResize(long to) {
        return resize(to, false);
    }

    /** Changes the size whether or not the share has room: for memory that is already allocated. */
    public void resize(long to) {
        resize(to, true);
    }

    private boolean resize(long to, boolean force) {
        long from = bytes.get();
        if (from == CLOSED || from == to) return true;
        if (!share.resize(from, to, force)) return false;
        // A concurrent call has accounted for the old size too.
        if (!bytes.compareAndSet(from, to)) share.resize(to, from, true);
        return true;
    }

    /** Runs the step that makes a response of the reserved result. The reservation does not count against that response. */
    public void encode(Runnable step) {
        long held = bytes();
        share.countEncoding(held);
        try {
            step.run();
        } finally {
            share.countEncoding(-held);
        }
    }

    @Override
    public void close() {
        long held = bytes.getAndSet(CLOSED);
        if (held > 0) share.resize(held, 0, true);
    }
}

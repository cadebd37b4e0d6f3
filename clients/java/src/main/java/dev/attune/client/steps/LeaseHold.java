package dev.attune.client.steps;

/**
 * Decides when to renew a lease and when the lease is lost. A lease is renewed three times per TTL. It is lost if no
 * renewal sent during the last TTL has been acknowledged, because the server may have expired it.
 *
 * <p>The TTL is measured from the time a request was sent, because the server cannot have extended the lease earlier.
 * All times must come from one monotonic clock. Thread-safe.
 */
public final class LeaseHold {
    private static final int RENEWALS = 3;

    private final long ttlNanos;
    private long confirmedNanos;
    private long renewedNanos;
    private boolean underWay;

    /** The caller's next action. */
    public enum Next {
        NOTHING,
        /** Send a renewal, then call {@link LeaseHold#answered} or {@link LeaseHold#unanswered}. */
        RENEW,
        /** Stop using everything that depends on the lease. */
        LOST
    }

    /**
     * Starts tracking a lease.
     *
     * @param ttlNanos the TTL of the lease
     * @param grantedNanos the time at which the grant request was sent
     */
    public LeaseHold(long ttlNanos, long grantedNanos) {
        if (ttlNanos < 1) throw new IllegalArgumentException("ttlNanos: " + ttlNanos + " (expected: >= 1)");
        this.ttlNanos = ttlNanos;
        confirmedNanos = grantedNanos;
        renewedNanos = grantedNanos;
    }

    /** Returns the next action. Call this method several times per TTL. */
    public synchronized Next tick(long nowNanos) {
        if (!holds(nowNanos)) return Next.LOST;
        if (underWay || nowNanos - renewedNanos < ttlNanos / RENEWALS) return Next.NOTHING;
        underWay = true;
        renewedNanos = nowNanos;
        return Next.RENEW;
    }

    /** Records the success of the renewal that was sent at {@code sentNanos}. */
    public synchronized void answered(long sentNanos) {
        underWay = false;
        if (sentNanos - confirmedNanos > 0) confirmedNanos = sentNanos;
    }

    /** Records that the pending renewal failed. The next renewal stays on schedule. */
    public synchronized void unanswered() {
        underWay = false;
    }

    /** Returns whether the lease has certainly not expired. It may still have been revoked. */
    public synchronized boolean holds(long nowNanos) {
        return nowNanos - confirmedNanos < ttlNanos;
    }
}

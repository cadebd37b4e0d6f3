package dev.attune.transport;

import java.util.concurrent.TimeUnit;

/**
 * Detects a dead connection, such as one whose packets a firewall or NAT silently drops. If data was sent and nothing
 * has been received for a second, the peer is pinged. If nothing arrives before the timeout, the connection must be
 * closed. Any received byte counts as a heartbeat. Not thread-safe.
 */
final class IdleLinkDetector {
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PATIENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    // The ping is queued behind all earlier data, and some networks are slow.
    private static final long SLOWEST_BYTES_A_SECOND = 128 << 10;

    private long heardNanos;
    private long bytesSince;
    private boolean asked;
    private long dueNanos;

    /** The action to take on the connection. */
    enum Next {
        NOTHING,
        /** Send a request to which every member responds. */
        ASK,
        /** Close the connection. */
        GIVE_UP
    }

    IdleLinkDetector(long nowNanos) {
        heardNanos = nowNanos;
    }

    void heard(long nowNanos) {
        heardNanos = nowNanos;
        bytesSince = 0;
        asked = false;
    }

    void said(int bytes) {
        bytesSince += bytes;
    }

    Next look(long nowNanos) {
        if (asked) return nowNanos - dueNanos >= 0 ? Next.GIVE_UP : Next.NOTHING;
        if (bytesSince == 0 || nowNanos - heardNanos < QUIET_NANOS) return Next.NOTHING;
        asked = true;
        long sending = TimeUnit.SECONDS.toNanos(bytesSince) / SLOWEST_BYTES_A_SECOND;
        dueNanos = nowNanos + Math.min(PATIENCE_NANOS_MAX, PATIENCE_NANOS + sending);
        return Next.ASK;
    }
}

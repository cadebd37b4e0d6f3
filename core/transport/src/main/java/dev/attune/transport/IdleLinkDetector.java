package dev.attune.transport;

import java.util.concurrent.TimeUnit;

/**
 * Detects a dead connection, such as one whose packets a firewall or NAT silently drops. If data was sent and nothing
 * has been received for a second, the peer is pinged. If nothing arrives before the timeout, the connection must be
 * closed. Any received byte counts as a heartbeat. Not thread-safe.
 */
final class IdleLinkDetector {
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long TIMEOUT_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    // The ping is queued behind all earlier data, and some networks are slow.
    private static final long BYTES_PER_SECOND_MIN = 128 << 10;

    private long lastReceivedNanos;
    private long bytesSince;
    private boolean pinged;
    private long dueNanos;

    /** The action to take on the connection. */
    enum Next {
        NOTHING,
        /** Send a request to which every member responds. */
        PING,
        /** Close the connection. */
        CLOSE
    }

    IdleLinkDetector(long nowNanos) {
        lastReceivedNanos = nowNanos;
    }

    void onReceived(long nowNanos) {
        lastReceivedNanos = nowNanos;
        bytesSince = 0;
        pinged = false;
    }

    void onSent(int bytes) {
        bytesSince += bytes;
    }

    Next check(long nowNanos) {
        if (pinged) return nowNanos - dueNanos >= 0 ? Next.CLOSE : Next.NOTHING;
        if (bytesSince == 0 || nowNanos - lastReceivedNanos < QUIET_NANOS) return Next.NOTHING;
        pinged = true;
        long sending = TimeUnit.SECONDS.toNanos(bytesSince) / BYTES_PER_SECOND_MIN;
        dueNanos = nowNanos + Math.min(TIMEOUT_NANOS_MAX, TIMEOUT_NANOS + sending);
        return Next.PING;
    }
}

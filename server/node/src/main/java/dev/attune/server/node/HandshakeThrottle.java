package dev.attune.server.node;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Admits only a few TLS connections while a starting node catches up, so that a reconnecting fleet does not take the CPU that it needs. The
 * other clients try the next node, as they did before the port was open. Thread-safe.
 */
final class HandshakeThrottle {
    static final int CONNECTIONS_PER_SECOND = 20;
    /** A node without a majority cannot catch up, but must serve probes and stale reads. */
    static final long SECONDS_MAX = 10;

    private final LongSupplier nanoClock;
    private final long startNanos;
    private long second;
    private int admitted;

    HandshakeThrottle(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
    }

    /** Returns whether to accept a connection. */
    synchronized boolean admit() {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong() - startNanos);
        if (now != second) admitted = 0;
        second = now;
        return now >= SECONDS_MAX || ++admitted <= CONNECTIONS_PER_SECOND;
    }
}

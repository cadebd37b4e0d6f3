package dev.attune.rollout.coordinate;

/**
 * The time in which a node has been running. A node that was paused could not receive responses, so its pause must not count against a
 * deadline. Read it at least once a second while it matters. Not thread-safe.
 */
public final class RunningClock {
    private static final long GAP_MILLIS_MAX = 2_000;

    private boolean started;
    private long lastMillis;
    private long runningMillis;

    /** Returns the running time, given the time on a monotonic clock. */
    public long read(long monotonicMillis) {
        if (started) runningMillis += Math.min(monotonicMillis - lastMillis, GAP_MILLIS_MAX);
        started = true;
        lastMillis = monotonicMillis;
        return runningMillis;
    }
}

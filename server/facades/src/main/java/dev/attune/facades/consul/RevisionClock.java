package dev.attune.facades.consul;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Measures how long ago this node reached a revision, from samples of its latest revision. Thread-safe. */
final class RevisionClock {
    /** Longer ages are not measured. Consul limits lock delays to the same time. */
    static final Duration AGE_MAX = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private final TreeMap<Long, Long> firstSeenNanos = new TreeMap<>();
    private long expiredRevision;

    RevisionClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records the latest revision. */
    synchronized void sample(long revision) {
        long now = nanoTime.getAsLong();
        if (revision > expiredRevision) firstSeenNanos.putIfAbsent(revision, now);
        while (!firstSeenNanos.isEmpty() && now - firstSeenNanos.firstEntry().getValue() >= AGE_MAX.toNanos())
            expiredRevision = firstSeenNanos.pollFirstEntry().getKey();
    }

    /** Returns whether the revision is known to have this age, or {@link #AGE_MAX} if that is less. */
    synchronized boolean hasAge(long revision, Duration age) {
        if (revision <= expiredRevision) return true;
        Map.Entry<Long, Long> seen = firstSeenNanos.ceilingEntry(revision);
        return seen != null && nanoTime.getAsLong() - seen.getValue() >= age.toNanos();
    }
}

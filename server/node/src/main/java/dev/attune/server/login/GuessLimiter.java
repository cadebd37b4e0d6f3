package dev.attune.server.login;

import dev.attune.http.RetryLaterException;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the attempts for each key on this node: a burst, and then one for each interval. An attempt counts from its start, so parallel
 * attempts cannot exceed the limit. Thread-safe.
 */
final class GuessLimiter {
    private static final int KEYS_MAX = 10_000;

    private final int burst;
    private final long intervalNanos;
    private final LongSupplier nanoClock;
    // For each key, the time at which its past attempts no longer count. Least recently used first.
    private final Map<String, Long> countedUntil = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<String, Integer> running = new HashMap<>();

    GuessLimiter(int burst, Duration interval, LongSupplier nanoClock) {
        this.burst = burst;
        this.intervalNanos = interval.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Counts an attempt, or fails with {@code OVERLOADED}. A refused attempt is not counted; an admitted one needs {@link #finish}. */
    synchronized void admit(String key) {
        long now = nanoClock.getAsLong();
        long debt = Math.max(0, countedUntil.getOrDefault(key, now) - now) + intervalNanos;
        long excess = debt - burst * intervalNanos;
        long excessOfFinished = excess - running.getOrDefault(key, 0) * intervalNanos;
        if (excessOfFinished > 0) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(excessOfFinished) + 1;
            throw new RetryLaterException("Too many wrong passwords. Try again in " + seconds + " s.", seconds);
        }
        if (excess > 0) throw new AttuneException(ErrorCode.OVERLOADED, "Too many logins are in progress.");
        running.merge(key, 1, Integer::sum);
        countedUntil.put(key, now + debt);
        if (countedUntil.size() > KEYS_MAX)
            countedUntil.remove(countedUntil.keySet().iterator().next());
    }

    /** Ends an attempt that was admitted. Only a wrong one keeps counting. */
    synchronized void finish(String key, boolean wrong) {
        running.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
        if (!wrong) countedUntil.computeIfPresent(key, (same, until) -> until - intervalNanos);
    }
}

package dev.attune.client.session;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with full jitter (guarantee S6). The delay before attempt n is uniformly distributed between 0
 * and {@code min(cap, base * 2^n)}, so that clients do not all reconnect at the same time.
 *
 * @param baseMillis the upper limit of the first delay
 * @param capMillis the upper limit of every delay
 */
public record Backoff(long baseMillis, long capMillis) {
    public Backoff {
        if (baseMillis < 1) throw new IllegalArgumentException("baseMillis: " + baseMillis + " (expected: >= 1)");
        if (capMillis < baseMillis)
            throw new IllegalArgumentException("capMillis: " + capMillis + " (expected: >= " + baseMillis + ")");
    }

    /** Returns the delay before an attempt. Attempts are numbered from 0. */
    public long delayMillis(int attempt, RandomGenerator random) {
        long bound = attempt >= 62 || baseMillis > (capMillis >> attempt) ? capMillis : baseMillis << attempt;
        return random.nextLong(bound + 1);
    }
}

package dev.attune.store;

import java.util.Locale;

/**
 * A 128-bit digest of the whole state, equal on every member that applied the same commands (G8). It is a sum over the
 * parts of the state, so it is updated incrementally and can be verified by a scan. It detects divergence and
 * corruption, but does not resist deliberate collisions.
 */
public record StateHash(long high, long low) {
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%016x%016x", high, low);
    }
}

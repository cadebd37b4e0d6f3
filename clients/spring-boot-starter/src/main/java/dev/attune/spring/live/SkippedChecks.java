package dev.attune.spring.live;

import dev.attune.client.config.ConfigSnapshot;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.UnaryOperator;

/** Remembers the last configurations that an internal error has left unvalidated, so that their key statuses say so. Not thread-safe. */
final class SkippedChecks {
    // Other votes and dry runs can come between a vote and its release.
    private static final int RETAINED_MAX = 16;

    // Hashes, because a snapshot can be large.
    private final Deque<Integer> hashes = new ArrayDeque<>();

    void add(ConfigSnapshot snapshot) {
        remove(snapshot);
        if (hashes.size() == RETAINED_MAX) hashes.removeFirst();
        hashes.addLast(snapshot.keys().hashCode());
    }

    void remove(ConfigSnapshot snapshot) {
        if (!hashes.isEmpty()) hashes.remove(snapshot.keys().hashCode());
    }

    /** Returns a function that marks a status if a check of this configuration was skipped. */
    UnaryOperator<KeyStatus> findMarker(ConfigSnapshot snapshot) {
        if (hashes.isEmpty() || !hashes.contains(snapshot.keys().hashCode())) return UnaryOperator.identity();
        // A detail of an unread key would count as the hint of a misspelling.
        return status -> status.effect() == KeyStatus.Effect.NOT_READ
                ? status
                : new KeyStatus(
                        status.key(),
                        status.effect(),
                        KeyStatus.NOT_VALIDATED + (status.detail().isEmpty() ? "" : "; " + status.detail()));
    }
}

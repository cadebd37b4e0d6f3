package dev.attune.services.base.problems;

import java.util.HashMap;
import java.util.Map;

/** Remembers since when each item has been present without interruption. Not thread-safe. */
public final class FirstSeen<T> {
    private Map<T, Long> previous = Map.of();
    private Map<T, Long> current = new HashMap<>();

    /** Notes that an item is present in this round, and returns since when. */
    public long note(T item, long nowMillis) {
        return current.computeIfAbsent(item, absent -> previous.getOrDefault(item, nowMillis));
    }

    /** Forgets the items that this round has not noted. */
    public void endRound() {
        previous = current;
        current = new HashMap<>();
    }
}

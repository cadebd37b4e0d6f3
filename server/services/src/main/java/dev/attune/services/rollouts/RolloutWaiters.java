package dev.attune.services.rollouts;

import dev.attune.rollout.record.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The futures that wait for a rollout's record to change. Not thread-safe. */
final class RolloutWaiters {
    private final Map<RolloutId, List<CompletableFuture<Void>>> waiters = new TreeMap<>();

    void add(RolloutId id, CompletableFuture<Void> waiter) {
        if (!waiter.isDone())
            waiters.computeIfAbsent(id, none -> new ArrayList<>()).add(waiter);
    }

    void remove(RolloutId id, CompletableFuture<Void> waiter) {
        List<CompletableFuture<Void>> all = waiters.get(id);
        if (all != null && all.removeIf(each -> each == waiter) && all.isEmpty()) waiters.remove(id);
    }

    /** Completes the waiters of a rollout whose record has changed. */
    void moved(RolloutId id) {
        List<CompletableFuture<Void>> all = waiters.remove(id);
        if (all != null) all.forEach(each -> each.complete(null));
    }

    /** Completes all waiters, because any record may have changed. */
    void movedAll() {
        List.copyOf(waiters.keySet()).forEach(this::moved);
    }
}

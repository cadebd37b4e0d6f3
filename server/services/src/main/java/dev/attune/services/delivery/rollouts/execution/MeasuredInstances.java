package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.instance.InstanceScope;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Tells the leader what the metrics say about instances, so that it can choose canaries. Thread-safe; blocks. */
public interface MeasuredInstances {
    /** For a node without metrics. */
    MeasuredInstances UNKNOWN = new MeasuredInstances() {
        @Override
        public Set<String> listBusy(InstanceScope application) {
            return Set.of();
        }

        @Override
        public CompletableFuture<Set<String>> listMatched(InstanceScope application) {
            return CompletableFuture.completedFuture(Set.of());
        }
    };

    /** Returns the ids of an application's instances that have work; empty if that is unknown. */
    Set<String> listBusy(InstanceScope application);

    /** Returns the ids of those that have series of their own. Does not block. */
    CompletableFuture<Set<String>> listMatched(InstanceScope application);
}

package dev.attune.services.rollouts;

import dev.attune.config.instance.InstanceScope;
import java.util.Set;

/** Tells the leader which instances have work, so that one of them becomes the canary of a protected write. Thread-safe; blocks. */
@FunctionalInterface
public interface BusyInstances {
    /** For a node without metrics. */
    BusyInstances UNKNOWN = application -> Set.of();

    /** Returns the ids of an application's instances that have work; empty if that is unknown. */
    Set<String> list(InstanceScope application);
}

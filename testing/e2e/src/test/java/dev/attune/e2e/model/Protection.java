package dev.attune.e2e.model;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The model of what a source may not release: stopped values, and changes of what a rollback or an emergency has set. */
final class Protection {
    private final Set<Key> protectedKeys = EnumSet.noneOf(Key.class);
    private final Set<Map.Entry<Key, Integer>> stopped = new HashSet<>();

    /** Any other change of a key ends its protection. */
    void noteRelease(Write write) {
        protectedKeys.removeAll(write.changes.keySet());
        if (write.step.has(Flag.EMERGENCY) || write.step.kind().rollsBack())
            protectedKeys.addAll(write.values.keySet());
    }

    void noteStop(Write rollout) {
        rollout.changes.forEach((key, value) -> stopped.add(Map.entry(key, value)));
    }

    boolean refuses(Write ofSource) {
        return ofSource.changesAnyOf(protectedKeys)
                || ofSource.changes.entrySet().stream().anyMatch(stopped::contains);
    }

    /** Ends the protection of the values that a source has caught up with. */
    void noteApplied(Write ofSource, App app) {
        protectedKeys.removeIf(key -> key.app == app && !ofSource.changes.containsKey(key));
        stopped.removeIf(value -> value.getKey().app == app);
    }
}

package dev.attune.e2e.model;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The model of what a source may not release: stopped values, and changes of what a rollback or an emergency has set. */
final class Protection {
    private final Set<Key> protectedKeys = EnumSet.noneOf(Key.class);
    private final Set<Map.Entry<Key, Integer>> stopped = new HashSet<>();

    private final Set<Map.Entry<Key, Integer>> onceProtected = new HashSet<>();

    /** A {@code set} protects its key even if that has the value already. Any other change of a key ends its protection. */
    void noteRelease(Write write) {
        Content declared = write.before.declared();
        protectedKeys.removeAll(
                declared.diff(declared.with(write.values), App.ALL).keySet());
        if (write.step.has(Flag.EMERGENCY) || write.step.kind().rollsBack()) {
            Map<Key, Integer> values = write.namedValues();
            protectedKeys.addAll(values.keySet());
            values.forEach((key, value) -> onceProtected.add(Map.entry(key, value)));
        }
    }

    void noteStop(Write rollout) {
        rollout.changes.forEach((key, value) -> stopped.add(Map.entry(key, value)));
    }

    boolean refuses(Write ofSource) {
        return ofSource.changesAnyOf(protectedKeys)
                || ofSource.changes.entrySet().stream().anyMatch(stopped::contains);
    }

    /** Returns whether a source changes a key that has left a protected value and has got it again. */
    boolean replacesRevivedValue(Write ofSource) {
        return ofSource.reverse(App.ALL).entrySet().stream().anyMatch(onceProtected::contains)
                || ofSource.changes.keySet().stream()
                        .anyMatch(key -> onceProtected.contains(
                                Map.entry(key, ofSource.before.declared().get(key))));
    }

    /** Ends the protection of the values that a source has caught up with. */
    void noteApplied(Write ofSource, App app) {
        protectedKeys.removeIf(key -> key.app == app && !ofSource.changes.containsKey(key));
        stopped.removeIf(value -> value.getKey().app == app);
    }
}

package dev.attune.e2e.model;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The model of what a source may not release: stopped values and orders, and changes of what an emergency has set. */
final class Protection {
    private final Set<Key> protectedKeys = EnumSet.noneOf(Key.class);
    private final Set<Map.Entry<Key, Integer>> stopped = new HashSet<>();

    private final Set<Map.Entry<Key, Integer>> replaced = new HashSet<>();
    private final Set<List<Key>> stoppedSwaps = new HashSet<>();
    private final Set<Map.Entry<Key, Integer>> onceProtected = new HashSet<>();

    /** A {@code set} protects its key even if that has the value already. Any other change of a key ends its protection. */
    void noteRelease(Write write) {
        Set<Key> changed = write.declaredChanges(App.ALL).keySet();
        protectedKeys.removeAll(changed);
        if (write.step.has(Flag.EMERGENCY) && !write.step.kind().rollsBack()) {
            changed.forEach(
                    key -> replaced.add(Map.entry(key, write.before.declared().get(key))));
            for (App app : write.apps)
                if (write.declaredChanges(Set.of(app)).isEmpty())
                    listSwaps(write, app).forEach(pair -> stoppedSwaps.add(List.of(pair.get(1), pair.get(0))));
            Map<Key, Integer> values = write.namedValues();
            protectedKeys.addAll(values.keySet());
            values.forEach((key, value) -> onceProtected.add(Map.entry(key, value)));
        }
    }

    void noteStop(Write write) {
        write.apps.forEach(app -> noteStop(write, app));
    }

    /** The order of keys is stopped only if the write changed nothing else in the file. */
    void noteStop(Write write, App app) {
        write.declaredChanges(Set.of(app)).forEach((key, value) -> stopped.add(Map.entry(key, value)));
        if (write.declaredChanges(Set.of(app)).isEmpty()) stoppedSwaps.addAll(listSwaps(write, app));
    }

    /** Returns the pairs of keys that a write has swapped, in their new order. */
    private static List<List<Key>> listSwaps(Write write, App app) {
        List<Key> before = write.before.stable().orderOf(app);
        List<Key> after = write.order.stream().filter(before::contains).toList();
        return after.stream()
                .flatMap(first -> after.stream()
                        .filter(second -> after.indexOf(first) < after.indexOf(second)
                                && before.indexOf(first) > before.indexOf(second))
                        .map(second -> List.of(first, second)))
                .toList();
    }

    boolean refuses(Write ofSource) {
        return ofSource.changesAnyOf(protectedKeys)
                || ofSource.apps.stream()
                        .flatMap(app -> listSwaps(ofSource, app).stream())
                        .anyMatch(stoppedSwaps::contains)
                || ofSource.declaredChanges(App.ALL).entrySet().stream()
                        .anyMatch(each -> stopped.contains(each) || replaced.contains(each));
    }

    /** Returns whether a source must answer for its value of a key, so that another current value is no manual edit. */
    boolean disputes(Key key, int value, boolean overrules) {
        return stopped.contains(Map.entry(key, value)) || (overrules && protectedKeys.contains(key));
    }

    /** Returns whether a source changes a key that has left a protected value and has got it again. */
    boolean replacesRevivedValue(Write ofSource) {
        return ofSource.reverse(App.ALL).entrySet().stream().anyMatch(onceProtected::contains)
                || ofSource.changes.keySet().stream()
                        .anyMatch(key -> onceProtected.contains(
                                Map.entry(key, ofSource.before.declared().get(key))));
    }

    /** Ends the protection of the values that a source has caught up with. */
    void noteApplied(Write ofSource, App app, Set<Key> kept) {
        replaced.removeIf(value -> value.getKey().app == app);
        protectedKeys.removeIf(key -> key.app == app && !kept.contains(key) && !ofSource.changes.containsKey(key));
        stoppedSwaps.removeIf(pair -> pair.get(0).app == app);
        stopped.removeIf(value -> value.getKey().app == app);
    }
}

package dev.attune.e2e.model;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A write in the model. That of a canary rule or a running rollout is also a layer. */
final class Write {
    /** The outcomes in the history. */
    enum State {
        IN_PROGRESS,
        RELEASED,
        REFUSED,
        ROLLED_BACK
    }

    final Step step;
    /** The files whose text it changes. */
    final Set<App> apps;
    /** The values that it declares, which can be current already. */
    final Map<Key, Integer> values;
    /** Those of the values that instances did not have before. */
    final Map<Key, Integer> changes;
    /** The state that it was based on. */
    final Snapshot before;
    /** The rollbacks that took it back, in one or all of its files. */
    final Map<Write, Set<App>> undoneBy = new HashMap<>();

    /** The files in which it has stopped a rollout. */
    final Set<App> stoppedIn = EnumSet.noneOf(App.class);

    /** The files that its command names, changed or not. */
    Set<App> addressed = Set.of();
    /** The order that it gives the keys. */
    List<Key> order = List.of();

    /** The declared value of the tuned key, if this rollback restores a value of the policy. */
    int belowTuned = Key.ABSENT;

    /** The write that released its change request again, after it was stopped. */
    @Nullable Write retry;

    State state = State.RELEASED;
    /** The number of the step in which it took effect. */
    int time;
    /** The instances that get it as a layer. */
    Set<Instance> audience = Set.of();

    Write(Step step, Set<App> apps, Map<Key, Integer> values, Snapshot before) {
        this.step = step;
        this.apps = apps;
        this.values = values;
        this.before = before;
        this.changes = before.stable().diff(before.stable().with(values), App.ALL);
        this.time = step.number();
    }

    /** Returns the earlier values of the keys that it changed in some files. */
    Map<Key, Integer> reverse(Set<App> in) {
        Map<Key, Integer> earlier = new EnumMap<>(Key.class);
        for (Key key : keys())
            if (in.contains(key.app)) earlier.put(key, before.stable().get(key));
        return earlier;
    }

    Map<Key, Integer> declaredValues() {
        Map<Key, Integer> declared = new HashMap<>(values);
        if (belowTuned != Key.ABSENT) declared.replace(Key.POOL, belowTuned);
        return declared;
    }

    /** Returns the declared values that it changes in some files. */
    Map<Key, Integer> declaredChanges(Set<App> in) {
        return before.declared().diff(before.declared().with(declaredValues()), in);
    }

    /** Returns the keys that get another value, or another declared value. */
    Set<Key> keys() {
        Set<Key> keys = EnumSet.noneOf(Key.class);
        keys.addAll(changes.keySet());
        keys.addAll(declaredChanges(App.ALL).keySet());
        return keys;
    }

    /** Returns its changes, or the value of a {@code set} even if that is current. */
    Map<Key, Integer> namedValues() {
        return step.kind() == StepKind.SET || step.kind() == StepKind.PIN ? values : changes;
    }

    /** Returns whether all instances got it. */
    boolean isReleased() {
        return state == State.RELEASED && step.kind() != StepKind.CANARY_SET && step.kind() != StepKind.CANARY_DROP;
    }

    boolean isUndone() {
        return apps.stream().allMatch(this::isUndoneIn);
    }

    private boolean isUndoneIn(App app) {
        return undoneBy.entrySet().stream()
                .anyMatch(
                        each -> each.getValue().contains(app) && !each.getKey().isUndoneIn(app));
    }

    boolean changesAnyOf(Set<Key> keys) {
        return !Collections.disjoint(changes.keySet(), keys);
    }

    boolean writesAnyOf(Set<App> others) {
        return !Collections.disjoint(apps, others);
    }
}

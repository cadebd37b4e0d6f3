package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The model of the value of a key. An instance gets that of its rule, else of the rollout that has reached it, else the tuned, else the declared one. */
final class Layers {
    final Map<Instance, Write> rules = new EnumMap<>(Instance.class);
    final List<Write> rollouts = new ArrayList<>();

    /** How often each file has changed for all instances. */
    final Map<App, Integer> versions = new EnumMap<>(App.class);

    Content declared = Content.FIRST;
    private final Map<Key, Integer> tuned = new EnumMap<>(Key.class);

    Content contentOf(Instance instance) {
        Content content = stable();
        for (Write layer : listAbove(instance)) content = content.with(layer.values);
        return content;
    }

    /** Returns what an instance without a rule or a rollout gets. */
    Content stable() {
        return declared.with(tuned);
    }

    /** Returns the rollout and then the rule of an instance, if it has them. */
    List<Write> listAbove(Instance instance) {
        return Stream.concat(rollouts.stream(), rules.values().stream())
                .filter(layer -> layer.audience.contains(instance))
                .toList();
    }

    Optional<Write> findRollout(App app) {
        return rollouts.stream().filter(rollout -> rollout.apps.contains(app)).findFirst();
    }

    List<Write> listRollouts(Predicate<Write> condition) {
        return rollouts.stream().filter(condition).toList();
    }

    Snapshot snapshot() {
        return new Snapshot(declared, stable(), !tuned.isEmpty());
    }

    /** Lets the policy set its key. It waits while a rollout holds that. */
    Outcome tune(int value) {
        if (rollouts.stream().anyMatch(rollout -> rollout.keys().contains(Key.POOL)) || stable().get(Key.POOL) == value)
            return Outcome.UNCHANGED;

        tuned.put(Key.POOL, value);
        versions.merge(App.SHOP, 1, Integer::sum);
        return Outcome.DONE;
    }

    void release(Write write) {
        write.apps.forEach(app -> versions.merge(app, 1, Integer::sum));
        declared = declared.with(write.declaredValues());
        if (!write.keys().contains(Key.POOL)) return;
        if (write.belowTuned == Key.ABSENT) tuned.clear();
        else tuned.put(Key.POOL, write.values.get(Key.POOL));
    }
}

package dev.attune.e2e.model;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The model of canary rules. The keys of a rule are decided when it is set, whatever happens to its file later. */
final class RuleModel {
    private final WriteModel writes;
    private final Layers layers;

    RuleModel(WriteModel writes) {
        this.writes = writes;
        this.layers = writes.layers;
    }

    Outcome run(Step step, Content text) {
        Set<App> apps = Set.of(step.instance().app);
        if (layers.findRollout(step.instance().app).isPresent()) return Outcome.HELD_BY_ROLLOUT;
        if (step.kind() == StepKind.CANARY_DROP) return drop(step, apps);
        if (writes.lacksApproval(step)) return Outcome.NEEDS_APPROVAL;
        return step.kind() == StepKind.CANARY_SET ? set(step, apps, text) : release(step, apps);
    }

    private Outcome set(Step step, Set<App> apps, Content text) {
        Map<Key, Integer> values = writes.plan(step, apps, text).changes;
        Content version = layers.stable().with(values);
        Write replaced = layers.rules.get(step.instance());
        if (replaced != null)
            replaced.values.forEach((key, value) -> {
                if (version.get(key) == value) values.put(key, value);
            });
        Write rule = new Write(step, apps, values, layers.snapshot());
        rule.audience = Set.of(step.instance());
        layers.rules.put(step.instance(), rule);
        writes.order.addLayer(rule, text);
        writes.history.add(rule);
        return Outcome.DONE;
    }

    private Outcome release(Step step, Set<App> apps) {
        Write rule = Objects.requireNonNull(layers.rules.get(step.instance()));
        for (Key key :
                layers.declared.diff(layers.declared.with(rule.values), apps).keySet())
            if (layers.declared.get(key) != rule.before.declared().get(key)) return Outcome.CHANGED_SINCE;
        layers.rules.remove(step.instance());
        writes.order.release(rule);
        return writes.release(new Write(step, apps, rule.values, layers.snapshot()), false);
    }

    private Outcome drop(Step step, Set<App> apps) {
        layers.rules.remove(step.instance());
        writes.history.add(new Write(step, apps, Map.of(), layers.snapshot()));
        return Outcome.DONE;
    }
}

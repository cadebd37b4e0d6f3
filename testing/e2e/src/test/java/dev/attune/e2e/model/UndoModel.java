package dev.attune.e2e.model;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The model of undoing one write, and of going back to a release or a time. */
final class UndoModel {
    private final WriteModel writes;
    private final Layers layers;
    private final Map<Integer, Snapshot> beforeSteps = new HashMap<>();

    UndoModel(WriteModel writes) {
        this.writes = writes;
        this.layers = writes.layers;
    }

    void begin(Step step) {
        beforeSteps.put(step.number(), layers.snapshot());
    }

    /** Returns the write that a rollback without a number undoes. */
    Optional<Write> findLast(App app) {
        return writes.findLast(write -> write.state != Write.State.ROLLED_BACK && write.apps.contains(app));
    }

    /** Reverses all keys of a write, unless one of them has changed since. */
    Outcome undo(Step step, Write write) {
        if (write.state == Write.State.IN_PROGRESS) return writes.stop(write);
        if (!write.isReleased() || write.apps.isEmpty()) return Outcome.NOTHING_TO_DO;
        if (!layers.declared.has(write.changes)) return Outcome.CHANGED_SINCE;
        if (write.changes.isEmpty() && writes.mayRefuse("the undo of a write that only moved keys"))
            return Outcome.NOTHING_TO_DO;
        Write undo = writes.plan(step, write.apps, write.reverse(write.apps), writes.observed.stableOrder(layers));
        Outcome outcome = release(undo, write.before, List.of());
        if (outcome.succeeds) {
            writes.order.undo(write);
            write.undoneBy.put(undo, write.apps);
        }
        return outcome;
    }

    /** Restores the state before a step, and stops the rollouts that began later. */
    Outcome goBack(Step step, Set<App> apps) {
        Snapshot then = Objects.requireNonNull(beforeSteps.get(step.target()));
        Content wanted = then.declared();
        if (step.kind() == StepKind.ROLLBACK_TO && !step.has(Flag.SECRETS))
            wanted = wanted.with(Map.of(Key.PASSWORD, findRotatedPassword(step.target())));
        Map<Key, Integer> values = layers.declared.diff(wanted, apps);
        values.replaceAll((key, value) -> then.isTuned(key) ? then.stable().get(key) : value);
        Write rollback = writes.plan(step, apps, values, wanted);
        List<Write> later = layers.listRollouts(rollout -> rollout.writesAnyOf(apps) && beganLater(rollout, step));
        if (rollback.apps.isEmpty() && later.isEmpty() && writes.mayRefuse("a rollback that changes nothing"))
            return Outcome.NOTHING_TO_DO;
        Outcome outcome = release(rollback, then, later);
        if (outcome.succeeds) {
            writes.order.write(rollback.apps, wanted);
            for (App app : rollback.apps) markUndone(rollback, app);
        }
        return outcome;
    }

    private Outcome release(Write rollback, Snapshot restored, List<Write> toStop) {
        boolean urgent = rollback.step.has(Flag.EMERGENCY)
                || rollback.apps.stream().allMatch(app -> reversesLastWrite(rollback, app));
        if (!urgent && writes.needsApprovals) return Outcome.NEEDS_APPROVAL;
        if (!urgent && !toStop.containsAll(writes.listHolding(rollback))) return Outcome.HELD_BY_ROLLOUT;
        toStop.forEach(writes::stop);
        Outcome outcome = writes.release(rollback, urgent);
        if (rollback.values.containsKey(Key.POOL)) layers.restoreTuning(restored);
        return toStop.isEmpty() ? outcome : Outcome.STOPS_ROLLOUT;
    }

    private boolean reversesLastWrite(Write rollback, App app) {
        Map<Key, Integer> values = new EnumMap<>(rollback.values);
        values.keySet().retainAll(app.keys());
        return values.isEmpty()
                || writes.findLast(write -> write.isReleased() && write.apps.contains(app))
                        .filter(last -> last.reverse(Set.of(app)).equals(values))
                        .isPresent();
    }

    /** A release is older than a rollout unless a write made it while that was running. */
    private boolean beganLater(Write rollout, Step rollback) {
        if (rollback.kind() == StepKind.ROLLBACK_TO) return rollout.time >= rollback.target();
        return writes.listReleased(rollback.app(), rollout.time).stream()
                .noneMatch(write -> write.time < rollback.target());
    }

    /** Returns the password as rotations have left it. A write that also changed other keys is no rotation. */
    private int findRotatedPassword(int since) {
        return writes.listReleased(App.SHOP, since).stream()
                .filter(write -> write.changes.containsKey(Key.PASSWORD) && write.changes.size() > 1)
                .findFirst()
                .map(write -> write.before.declared())
                .orElse(layers.declared)
                .get(Key.PASSWORD);
    }

    private void markUndone(Write rollback, App app) {
        for (Write write : writes.listReleased(app, rollback.step.target())) {
            Set<Key> gone = layers.stable()
                    .diff(layers.stable().with(write.changes), Set.of(app))
                    .keySet();
            boolean secretStays =
                    app == App.SHOP && write.changes.containsKey(Key.PASSWORD) && !gone.contains(Key.PASSWORD);
            if (!gone.isEmpty() && !secretStays)
                write.undoneBy
                        .computeIfAbsent(rollback, any -> EnumSet.noneOf(App.class))
                        .add(app);
        }
    }
}

package dev.attune.e2e.model;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The model of undoing one write, and of going back to a release or a time. */
final class UndoModel {
    private final WriteModel writes;
    private final Layers layers;
    private final NavigableMap<Integer, Snapshot> beforeSteps = new TreeMap<>();
    private final Map<Write, Integer> stopSteps = new HashMap<>();

    UndoModel(WriteModel writes) {
        this.writes = writes;
        this.layers = writes.layers;
    }

    void begin(Step step) {
        for (Write each : writes.history)
            if (each.state == Write.State.ROLLED_BACK || each.state == Write.State.REFUSED)
                stopSteps.putIfAbsent(each, beforeSteps.lastKey());
        beforeSteps.put(step.number(), layers.snapshot());
    }

    /** Returns the write that a rollback without a number undoes. */
    Optional<Write> findLast(App app) {
        return writes.findLast(write -> write.state != Write.State.ROLLED_BACK
                && write.state != Write.State.REFUSED
                && (write.apps.contains(app) || write.stoppedIn.contains(app)));
    }

    /** A rollback without a number repeats no stop or rollback, and stays in its application. */
    Outcome undoLast(Step step) {
        Write last = findLast(step.app()).orElseThrow();
        boolean stoppedSince = stopSteps.entrySet().stream()
                .filter(each -> each.getKey().apps.contains(step.app()))
                // A queued rollout is refused in the step that commits the one before it.
                .anyMatch(each -> each.getValue() > last.time
                        || (each.getValue() == last.time && each.getKey().state == Write.State.REFUSED));
        if (stoppedSince || last.step.kind().rollsBack()) return Outcome.NOTHING_TO_DO;
        return Set.of(step.app()).containsAll(last.apps) ? undo(step, last) : Outcome.REACHES_OTHERS;
    }

    /** Reverses the keys of a write that are not back yet, unless one of them has a third value. */
    Outcome undo(Step step, Write write) {
        if (step.kind() == StepKind.UNDO_REQUEST && write.retry != null) return undo(step, write.retry);
        if (write.state == Write.State.IN_PROGRESS) return writes.stop(write);
        if (step.kind() == StepKind.UNDO_REQUEST
                && write.apps.isEmpty()
                && writes.allow(
                        "the rollback of a request that changed no file succeeds without an effect",
                        writes.observed.response().succeeded()))
            return writes.release(new Write(step, Set.of(), Map.of(), layers.snapshot()), false);
        if (!write.isReleased() || write.apps.isEmpty()) return Outcome.NOTHING_TO_DO;

        Map<Key, Integer> values = write.reverse(write.apps);
        Set<App> apps = EnumSet.copyOf(write.apps);
        for (Key key : write.keys()) {
            int declared = layers.declared.get(key);
            if (Objects.equals(write.declaredValues().get(key), declared)) continue;
            if (write.before.declared().get(key) != declared) return Outcome.CHANGED_SINCE;
            values.remove(key);
            if (key.app.keys().stream().noneMatch(values::containsKey)) apps.remove(key.app);
        }
        if (apps.isEmpty()) return Outcome.CHANGED_SINCE;

        Write undo = writes.planRestoring(step, apps, values, writes.observed.stableOrder(layers), write.before);
        if (undo.keys().isEmpty() && writes.mayRefuse("a rollback that changes no value")) return Outcome.NOTHING_TO_DO;
        boolean last = apps.stream()
                .allMatch(app -> reversesLastWrite(undo, app)
                        && values.keySet()
                                .containsAll(write.reverse(Set.of(app)).keySet()));
        Outcome outcome = release(undo, last, List.of());
        if (outcome.succeeds) {
            writes.order.undo(write);
            undo.apps.forEach(app -> writes.protection.noteStop(write, app));
            write.undoneBy.put(undo, undo.apps);
        }
        return outcome;
    }

    /** Restores the state before a step, and stops the rollouts that began later. */
    Outcome goBack(Step step, Set<App> apps) {
        Snapshot then = Objects.requireNonNull(beforeSteps.get(step.target()));
        Content wanted = then.declared();
        if (step.kind() == StepKind.ROLLBACK_TO
                && !step.has(Flag.SECRETS)
                && wanted.get(Key.PASSWORD) != layers.declared.get(Key.PASSWORD))
            wanted = wanted.with(Map.of(Key.PASSWORD, layers.declared.get(Key.PASSWORD)));
        Map<Key, Integer> values = layers.declared.diff(wanted, apps);
        // Tuning stays, unless somebody has declared the key since.
        if (apps.contains(App.SHOP)
                && (values.containsKey(Key.POOL) || !layers.snapshot().byPolicy()))
            values.put(Key.POOL, then.stable().get(Key.POOL));
        Write rollback = writes.planRestoring(step, apps, values, wanted, then);
        List<Write> later = layers.listRollouts(rollout -> rollout.writesAnyOf(apps) && beganLater(rollout, step));
        if (rollback.apps.isEmpty() && later.isEmpty() && writes.mayRefuse("a rollback that changes no value"))
            return Outcome.NOTHING_TO_DO;
        Outcome outcome = release(rollback, rollback.apps.stream().allMatch(app -> isPreviousText(then, app)), later);
        if (outcome.succeeds) {

            writes.order.write(rollback.apps, wanted);
            for (App app : rollback.apps) markUndone(rollback, app);
        }
        return outcome;
    }

    /** @param last whether it only takes back the last write of each file, which needs no approval */
    private Outcome release(Write rollback, boolean last, List<Write> toStop) {
        boolean urgent = last || rollback.step.has(Flag.EMERGENCY);
        if (!urgent && writes.needsApprovals) return Outcome.NEEDS_APPROVAL;
        if (!urgent && !toStop.containsAll(writes.listHolding(rollback))) return Outcome.HELD_BY_ROLLOUT;
        toStop.forEach(rollout -> writes.stopBy(rollback, rollout));
        return writes.release(rollback, urgent);
    }

    private boolean reversesLastWrite(Write rollback, App app) {
        Map<Key, Integer> values = new EnumMap<>(rollback.values);
        values.keySet().retainAll(app.keys());
        return writes.findLast(write -> write.isReleased() && write.apps.contains(app))
                .filter(last -> last.reverse(Set.of(app)).equals(values))
                .isPresent();
    }

    private boolean isPreviousText(Snapshot then, App app) {
        Snapshot now = layers.snapshot();
        return beforeSteps.descendingMap().values().stream()
                .filter(each -> !each.hasSameText(now, app))
                .limit(1)
                .anyMatch(previous -> previous.hasSameText(then, app));
    }

    /** A release is older than a rollout unless a write made it while that was running. */
    private boolean beganLater(Write rollout, Step rollback) {
        if (rollout.time >= rollback.target()) return true;
        return rollback.kind() == StepKind.ROLLBACK
                && beforeSteps.subMap(rollout.time, true, rollback.target(), true).values().stream()
                        .allMatch(each -> each.hasSameText(rollout.before, rollback.app()));
    }

    private void markUndone(Write rollback, App app) {
        for (Write write : writes.listReleased(app, rollback.step.target())) {
            if (write != rollback) writes.protection.noteStop(write, app);
            Set<Key> gone = layers.stable()
                    .diff(layers.stable().with(write.changes), Set.of(app))
                    .keySet();
            boolean secretStays =
                    app == App.SHOP && write.changes.containsKey(Key.PASSWORD) && !gone.contains(Key.PASSWORD);
            boolean declarationGone = app == App.SHOP
                    && write.keys().contains(Key.POOL)
                    && !Objects.equals(write.declaredValues().get(Key.POOL), layers.declared.get(Key.POOL));
            boolean orderGone = write.reverse(Set.of(app)).isEmpty()
                    && !write.before
                            .stable()
                            .startingWith(write.order)
                            .describe(app)
                            .equals(layers.stable().startingWith(rollback.order).describe(app));
            if ((!gone.isEmpty() || declarationGone || orderGone) && !secretStays)
                write.undoneBy
                        .computeIfAbsent(rollback, any -> EnumSet.noneOf(App.class))
                        .add(app);
        }
    }
}

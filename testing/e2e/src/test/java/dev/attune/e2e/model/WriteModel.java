package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The model of what all writes share: approvals, the keys that rollouts hold, and the history. */
final class WriteModel {
    final Layers layers = new Layers();
    final Protection protection = new Protection();
    final PinModel pin = new PinModel(layers);
    final KeyOrder order;
    /** The writes, oldest first. A rollout moves to the end when it commits. */
    final List<Write> history = new ArrayList<>();

    boolean needsApprovals;
    /** What the product did in this step. The model reads it only where the product is free to choose. */
    Observation observed = Observation.NONE;

    private final Consumer<String> exceptions;

    WriteModel(Consumer<String> exceptions) {
        this.exceptions = exceptions;
        this.order = new KeyOrder(layers, exceptions);
    }

    /** Accepts both a success and a refusal of this step, and returns whether the product refused it. */
    boolean mayRefuse(String situation) {
        return allow("refused: " + situation, !observed.response().succeeded());
    }

    /** Counts an exception if the product has used it, and returns whether it has. */
    boolean allow(String exception, boolean used) {
        if (used) exceptions.accept(exception);
        return used;
    }

    /** Returns the write of whole files, which declares only the values that differ from the declared ones. */
    Write plan(Step step, Set<App> apps, Content text) {
        return plan(step, apps, layers.declared.diff(text, apps), text);
    }

    /** Returns the write of these values, with the order of a text. */
    Write plan(Step step, Set<App> apps, Map<Key, Integer> values, Content text) {
        return plan(step, apps, values, text, Key.ABSENT);
    }

    /** Returns the write that gives these keys their earlier values. A value of the policy remains one. */
    Write planRestoring(Step step, Set<App> apps, Map<Key, Integer> values, Content text, Snapshot then) {
        return plan(step, apps, values, text, then.byPolicy() ? then.declared().get(Key.POOL) : Key.ABSENT);
    }

    private Write plan(Step step, Set<App> apps, Map<Key, Integer> values, Content text, int belowTuned) {
        Content next = layers.stable().with(values).startingWith(text.order());
        Set<App> changed = EnumSet.noneOf(App.class);
        for (App app : apps) if (!layers.stable().describe(app).equals(next.describe(app))) changed.add(app);
        Write write = new Write(step, changed, values, layers.snapshot());
        write.addressed = apps;
        write.order = next.order();
        write.belowTuned = belowTuned;
        write.keys().forEach(key -> changed.add(key.app));
        return write;
    }

    boolean lacksApproval(Step step) {
        return needsApprovals && !step.has(Flag.EMERGENCY);
    }

    List<Write> listHolding(Write write) {
        Set<Key> keys = write.keys();
        keys.addAll(write.namedValues().keySet());
        return layers.listRollouts(rollout -> !Collections.disjoint(rollout.keys(), keys));
    }

    /** Releases a write to all instances. Only an urgent one may set the keys of a rollout, which stops that. */
    Outcome release(Write write, boolean urgent) {
        List<Write> holding = listHolding(write);
        if (!holding.isEmpty() && !urgent) return Outcome.HELD_BY_ROLLOUT;
        holding.forEach(rollout -> stopBy(write, rollout));
        protection.noteRelease(write);
        layers.release(write);
        pin.noteRelease(write);
        history.add(write);
        if (!write.stoppedIn.isEmpty()) return Outcome.STOPS_ROLLOUT;
        return write.apps.isEmpty() ? Outcome.UNCHANGED : Outcome.DONE;
    }

    Outcome release(Write write, Content text, boolean urgent) {
        Outcome outcome = release(write, urgent);
        if (outcome.succeeds) order.write(write.apps, text);
        return outcome;
    }

    Outcome startRollout(Write write, Content text) {
        if (!layers.listRollouts(rollout -> rollout.writesAnyOf(write.apps)).isEmpty()) return Outcome.HELD_BY_ROLLOUT;
        write.state = Write.State.IN_PROGRESS;
        write.audience = observed.canaries();
        layers.rollouts.add(write);
        order.addLayer(write, text);
        history.add(write);
        return Outcome.ROLLING_OUT;
    }

    Outcome commit(Write rollout, Step step) {
        rollout.state = Write.State.RELEASED;
        rollout.time = step.number();
        layers.rollouts.remove(rollout);
        history.remove(rollout);
        order.release(rollout);
        return release(rollout, false);
    }

    /** Ends a rollout, so that no source brings its values back. */
    Outcome stop(Write rollout) {
        withdraw(rollout);
        protection.noteStop(rollout);
        return Outcome.STOPS_ROLLOUT;
    }

    void stopBy(Write write, Write rollout) {
        stop(rollout);
        rollout.apps.stream().filter(write.addressed::contains).forEach(write.stoppedIn::add);
    }

    void withdraw(Write rollout) {
        rollout.state = Write.State.ROLLED_BACK;
        layers.rollouts.remove(rollout);
    }

    Optional<Write> find(int step) {
        return findLast(write -> write.step.number() == step);
    }

    Optional<Write> findLast(Predicate<Write> condition) {
        return history.stream().filter(condition).reduce((earlier, later) -> later);
    }

    /** Returns the writes of a file that took effect in or after a step. */
    List<Write> listReleased(App app, int since) {
        return history.stream()
                .filter(write -> write.isReleased() && write.apps.contains(app) && write.time >= since)
                .toList();
    }
}

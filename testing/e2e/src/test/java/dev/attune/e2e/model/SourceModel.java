package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The model of {@code apply}, which compares its source with the declared values and with its own running rollouts. */
final class SourceModel {

    private final WriteModel writes;
    private final Layers layers;
    private final Set<Write> own = new HashSet<>();
    private Content previous = Content.FIRST;
    private Content head = Content.FIRST;
    // What the source had when it last released each key.
    private Content base = Content.FIRST;
    // The values that the source's rollouts will add to that.
    private final Map<Write, Map<Key, Integer>> pending = new LinkedHashMap<>();
    private boolean headWasApplied;
    private boolean awaitsApproval;
    private final List<Request> requests = new ArrayList<>();

    /** The change request of a write. It stays open if its rollout is stopped or cannot start, so a run with the same edits of the same files releases it again. */
    private record Request(Write write, Map<App, Integer> versions, boolean reviewed) {
        boolean hasApprovedStages() {
            return reviewed && write.step.has(Flag.STAGED);
        }

        boolean isRetriedBy(Request later) {
            return (write.state == Write.State.ROLLED_BACK || write.state == Write.State.REFUSED)
                    && reviewed == later.reviewed
                    && hasApprovedStages() == later.hasApprovedStages()
                    && write.apps.equals(later.write.apps)
                    && write.values.equals(later.write.values)
                    && write.apps.stream()
                            .allMatch(app -> Objects.equals(versions.get(app), later.versions.get(app))
                                    && orderOf(app).equals(later.orderOf(app)));
        }

        private List<Key> orderOf(App app) {
            return write.order.stream().filter(key -> key.app == app).toList();
        }
    }

    SourceModel(WriteModel writes) {
        this.writes = writes;
        this.layers = writes.layers;
    }

    /** Returns the content of the commit that a step makes. */
    Content draft(Step step) {
        return step.kind() == StepKind.REVERT ? previous : step.applyTo(head);
    }

    /** Leaves out rollouts that would only move the keys of a file, because the model holds keys and no texts. */
    boolean canRun(Step step) {
        if (step.kind() == StepKind.RERUN_OLD) return headWasApplied;
        Content text =
                withServerValues(draft(step), step).startingWith(draft(step).order());
        Write write = writes.plan(step, App.ALL, text);
        return !step.has(Flag.STAGED) || write.apps.stream().noneMatch(app -> onlyMovesKeys(write, app));
    }

    private boolean onlyMovesKeys(Write write, App app) {
        Set<Key> keys = write.reverse(Set.of(app)).keySet();
        return keys.isEmpty()
                || layers.findRollout(app)
                        .filter(rollout -> rollout.keys().containsAll(keys)
                                && !KeyOrder.agree(
                                        rollout.order.stream()
                                                .filter(key -> key.app == app)
                                                .toList(),
                                        write.order))
                        .isPresent();
    }

    boolean awaitsApproval() {
        return awaitsApproval;
    }

    Outcome commit(Step step) {
        Content next = draft(step);
        previous = head;
        head = next;
        Outcome outcome = apply(step);
        headWasApplied = outcome == Outcome.DONE || outcome == Outcome.ROLLING_OUT;
        return outcome;
    }

    Outcome apply(Step step) {
        advanceBase();
        List<Write> obsolete = layers.listRollouts(
                rollout -> own.contains(rollout) && !rollout.apps.stream().allMatch(app -> hasValuesOf(rollout, app)));
        obsolete.forEach(writes::withdraw);
        Set<Key> kept = findManualEdits(head, step).keySet();
        Content wanted = withoutRunningRollouts(step);
        Set<App> free = EnumSet.allOf(App.class);
        if (!step.has(Flag.OVERRULE)) free.removeIf(app -> isProtected(writes.plan(step, Set.of(app), wanted), app));
        Write write = writes.plan(step, free, wanted);
        boolean stopped = !free.equals(App.ALL);
        if (stopped && write.apps.isEmpty()) return Outcome.STAYS_STOPPED;
        Map<Key, Integer> changes = listChanges(free);
        Outcome outcome = submit(write, wanted);
        if (outcome.succeeds) {
            awaitsApproval = outcome == Outcome.AWAITS_APPROVAL;
            Map<Key, Integer> released = new HashMap<>(changes);
            released.keySet().removeIf(key -> !write.apps.contains(key.app));
            if (!awaitsApproval) pending.put(write, released);
            // A file that has the source's values already needs no release.
            changes.keySet().removeIf(key -> write.apps.contains(key.app) || hasRunningValues(key.app));
            base = base.with(changes);
        }
        // A request whose rollout cannot start has still shown what the source has in its files.
        if (outcome.succeeds || writes.listHolding(write).isEmpty())
            for (App app : outcome.succeeds ? free : write.apps) writes.protection.noteApplied(write, app, kept);
        if (stopped) return Outcome.STAYS_STOPPED;
        return outcome == Outcome.UNCHANGED && !obsolete.isEmpty() ? Outcome.STOPS_ROLLOUT : outcome;
    }

    private void advanceBase() {
        pending.forEach((write, values) -> {
            if (write.state == Write.State.RELEASED) base = base.with(values);
        });
        pending.keySet().removeIf(write -> write.state != Write.State.IN_PROGRESS);
    }

    /** Returns what the source has changed in some files, except the values that a pin or a rollout holds. */
    private Map<Key, Integer> listChanges(Set<App> apps) {
        Map<Key, Integer> changes = base.diff(head, apps);
        if (writes.pin.holdsBack(head)) changes.remove(Key.POOL);
        for (Write rollout : layers.rollouts)
            changes.keySet().removeIf(key -> rollout.keys().contains(key) && hasValuesOf(rollout, key.app));
        return changes;
    }

    private boolean hasRunningValues(App app) {
        return layers.findRollout(app)
                .filter(rollout -> hasValuesOf(rollout, app))
                .isPresent();
    }

    /** Returns the values that were edited elsewhere, of the keys that the source has not changed. */
    private Map<Key, Integer> findManualEdits(Content source, Step step) {
        advanceBase();
        Map<Key, Integer> edits = base.diff(layers.declared, App.ALL);
        edits.keySet()
                .removeIf(key -> key == Key.PASSWORD
                        || source.get(key) != base.get(key)
                        || writes.protection.disputes(key, source.get(key), step.has(Flag.OVERRULE)));
        return edits;
    }

    private boolean isProtected(Write write, App app) {
        return writes.protection.refuses(write)
                || (writes.protection.replacesRevivedValue(write)
                        && writes.allow(
                                "refused: the source replaces a value that was protected before",
                                writes.observed.response().text().contains(app.file + ": This would undo")));
    }

    /** Returns the source without the values that are rolling out. */
    private Content withoutRunningRollouts(Step step) {
        Content wanted = withServerValues(head, step);
        for (Write rollout : layers.rollouts)
            for (App app : rollout.apps)
                if (hasValuesOf(rollout, app)) {
                    for (Key key : rollout.reverse(Set.of(app)).keySet())
                        wanted = wanted.with(Map.of(key, layers.declared.get(key)));
                    wanted = wanted.startingWith(
                            writes.observed.stableOrder(layers).orderOf(app));
                }
        return wanted;
    }

    /** The source only names the secret, and the server has its value. Manual edits and a pinned value stay too. */
    private Content withServerValues(Content source, Step step) {
        Map<Key, Integer> edits = findManualEdits(source, step);
        Content merged = source.with(edits);
        // A merge may take the order of either side.
        for (Key key : edits.keySet()) merged = merged.startingWith(findObservedOrder(key.app, step));
        return writes.pin.keepIn(merged).with(Map.of(Key.PASSWORD, layers.declared.get(Key.PASSWORD)));
    }

    private List<Key> findObservedOrder(App app, Step step) {
        Observation observed = writes.observed;
        return observed.canaries().stream()
                .filter(canary -> step.has(Flag.STAGED)
                        && canary.app == app
                        && layers.findRollout(app).isEmpty())
                .map(canary -> observed.served().getOrDefault(canary, Content.EMPTY))
                .findFirst()
                .orElseGet(() -> observed.stableOrder(layers))
                .orderOf(app);
    }

    private boolean hasValuesOf(Write rollout, App app) {
        Content source = writes.pin.keepIn(head);
        return source.diff(source.with(rollout.values), Set.of(app)).isEmpty();
    }

    private Outcome submit(Write write, Content text) {
        Request request = new Request(write, Map.copyOf(layers.versions), writes.needsApprovals);
        List<Request> retried =
                requests.stream().filter(each -> each.isRetriedBy(request)).toList();
        Outcome outcome = release(write, text, write.step.has(Flag.APPROVE) || !retried.isEmpty());
        if (outcome.succeeds) {
            retried.forEach(each -> each.write.retry = write);
            requests.removeIf(each -> each.write.state != Write.State.IN_PROGRESS);
        } else write.state = Write.State.REFUSED;
        if (own.contains(write)) requests.add(request);
        return outcome;
    }

    private Outcome release(Write write, Content text, boolean approved) {
        if (write.apps.isEmpty() || !writes.listHolding(write).isEmpty()) return writes.release(write, false);
        if (writes.needsApprovals && !approved) return Outcome.AWAITS_APPROVAL;
        own.add(write);
        return write.step.has(Flag.STAGED) ? writes.startRollout(write, text) : writes.release(write, text, false);
    }
}

package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.HashSet;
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
        Write write = writes.plan(step, App.ALL, withSecret(draft(step)));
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
        List<Write> obsolete = layers.listRollouts(
                rollout -> own.contains(rollout) && !rollout.apps.stream().allMatch(app -> hasValuesOf(rollout, app)));
        obsolete.forEach(writes::withdraw);
        Content wanted = withoutRunningRollouts();
        Write write = writes.plan(step, App.ALL, wanted);
        if (!step.has(Flag.OVERRULE) && isProtected(write)) return Outcome.STAYS_STOPPED;
        Outcome outcome = submit(write, wanted);
        if (outcome.succeeds) awaitsApproval = outcome == Outcome.AWAITS_APPROVAL;
        // A request whose rollout cannot start has still shown what the source has in its files.
        if (outcome.succeeds || writes.listHolding(write).isEmpty())
            for (App app : outcome.succeeds ? App.ALL : write.apps) writes.protection.noteApplied(write, app);
        return outcome == Outcome.UNCHANGED && !obsolete.isEmpty() ? Outcome.STOPS_ROLLOUT : outcome;
    }

    private boolean isProtected(Write write) {
        return writes.protection.refuses(write)
                || (writes.protection.replacesRevivedValue(write)
                        && writes.allow(
                                "refused: the source replaces a value that was protected before",
                                writes.observed.response().text().contains("would undo")));
    }

    /** Returns the source without the values that are rolling out. */
    private Content withoutRunningRollouts() {
        Content wanted = withSecret(head);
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

    /** The source only names the secret, and the server has its value. A pinned value stays too. */
    private Content withSecret(Content source) {
        return writes.pin.keepIn(source).with(Map.of(Key.PASSWORD, layers.declared.get(Key.PASSWORD)));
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

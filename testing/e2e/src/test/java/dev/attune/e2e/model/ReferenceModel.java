package dev.attune.e2e.model;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Says what each step must do. It shares no code with the product, and knows no releases or texts. */
final class ReferenceModel {
    final WriteModel writes;
    private final Layers layers;
    private final RuleModel rules;
    private final UndoModel undos;
    private final SourceModel source;
    private final QueueModel queue;

    ReferenceModel(Consumer<String> exceptions) {
        writes = new WriteModel(exceptions);
        layers = writes.layers;
        rules = new RuleModel(writes);
        undos = new UndoModel(writes);
        source = new SourceModel(writes);
        queue = new QueueModel(writes);
    }

    /** Returns whether the step has something to act on. Other steps are skipped. */
    boolean canRun(Step step) {
        if (!queue.allows(step)) return false;
        return switch (step.kind()) {
            case QUEUE -> layers.findRollout(step.app()).isPresent() && !layers.declared.has(step.edit());
            case UNSET -> layers.declared.order().containsAll(step.edit().keySet());
            case STAGE -> changesEachFile(step, writes.plan(step, step.editedApps(), draft(step)).changes);
            case REQUEST -> changesEachFile(step, layers.stable().diff(draft(step), App.ALL));
            case CANARY_RELEASE, CANARY_DROP -> layers.rules.containsKey(step.instance());
            case ADVANCE, ABORT, FAIL_GUARD -> layers.findRollout(step.app()).isPresent();
            case UNDO, UNDO_REQUEST, UNDO_ROLLOUT ->
                writes.find(step.target()).filter(ReferenceModel::isForAll).isPresent();
            case UNDO_LAST ->
                undos.findLast(step.app()).filter(ReferenceModel::isForAll).isPresent();
            // Under approvals, a policy only makes proposals.
            case OVERLOAD, RECOVER -> !writes.needsApprovals;
            case COMMIT, REVERT, RERUN, RERUN_OLD -> source.canRun(step);
            // A request stays in review when approvals are turned off.
            case TOGGLE_APPROVALS -> !source.awaitsApproval();
            default -> true;
        };
    }

    /** {@link ProtectedRulesTest} undoes the writes of canary rules. */
    private static boolean isForAll(Write write) {
        return write.step.kind() != StepKind.CANARY_SET && write.step.kind() != StepKind.CANARY_DROP;
    }

    private static boolean changesEachFile(Step step, Map<Key, Integer> changes) {
        return changes.keySet().stream().map(key -> key.app).toList().containsAll(step.editedApps());
    }

    /** Returns the content that a step writes, if it writes whole files. */
    Content draft(Step step) {
        return switch (step.kind()) {
            case COMMIT, REVERT -> source.draft(step);
            case REQUEST -> step.applyTo(layers.stable());
            default -> step.applyTo(layers.declared);
        };
    }

    Outcome run(Step step, Observation observed) {
        writes.observed = observed;
        undos.begin(step);
        Outcome outcome = execute(step, draft(step));
        queue.proceed(step);
        return outcome;
    }

    private Outcome execute(Step step, Content text) {
        return switch (step.kind()) {
            case QUEUE -> queue.enqueue(writes.plan(step, step.editedApps(), text));
            case UNPIN -> writes.pin.unpin();
            case SET, UNSET, PIN -> write(writes.plan(step, step.editedApps(), step.edit(), text), text);
            case PUT -> write(writes.plan(step, step.editedApps(), text), text);
            case REQUEST ->
                writes.release(
                        writes.plan(step, step.editedApps(), layers.stable().diff(text, App.ALL), text), text, false);
            case CANARY_SET, CANARY_RELEASE, CANARY_DROP -> rules.run(step, text);
            case STAGE ->
                writes.lacksApproval(step)
                        ? Outcome.NEEDS_APPROVAL
                        : writes.startRollout(writes.plan(step, step.editedApps(), text), text);
            case ADVANCE -> writes.commit(layers.findRollout(step.app()).orElseThrow(), step);
            case ABORT, FAIL_GUARD -> writes.stop(layers.findRollout(step.app()).orElseThrow());
            case UNDO, UNDO_REQUEST, UNDO_ROLLOUT ->
                undos.undo(step, writes.find(step.target()).orElseThrow());
            case UNDO_LAST -> undos.undoLast(step);
            case ROLLBACK -> undos.goBack(step, Set.of(step.app()));
            case ROLLBACK_TO -> undos.goBack(step, App.ALL);
            case OVERLOAD -> writes.pin.tune(Key.TUNED);
            case RECOVER -> writes.pin.tune(layers.declared.get(Key.POOL));
            case COMMIT, REVERT -> source.commit(step);
            case RERUN -> source.apply(step);
            case RERUN_OLD -> Outcome.OLD_COMMIT;
            case TOGGLE_APPROVALS -> {
                writes.needsApprovals = !writes.needsApprovals;
                yield Outcome.DONE;
            }
        };
    }

    private Outcome write(Write write, Content text) {
        Step step = write.step;
        if (writes.lacksApproval(step)) return Outcome.NEEDS_APPROVAL;
        Optional<Write> rollout = layers.findRollout(step.app());
        // Writing the current text again can only be meant against the rollout.
        if (step.kind() == StepKind.PUT && write.apps.isEmpty() && rollout.isPresent()) {
            if (step.has(Flag.EMERGENCY)) writes.stopBy(write, rollout.get());
            else if (writes.listReleased(step.app(), rollout.get().time).isEmpty()) return Outcome.HELD_BY_ROLLOUT;
        }
        return writes.release(write, text, step.has(Flag.EMERGENCY));
    }
}

package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.change.CanaryEdit;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Updates the change that a rollout delivers, in the transaction that ends the rollout. */
public final class ChangeCompletion {
    private final KeyspaceClient reads;

    public ChangeCompletion(KeyspaceClient reads) {
        this.reads = reads;
    }

    /**
     * Returns the transaction part that updates the change; empty unless the rollout has ended and its change is still
     * being released.
     */
    public Optional<Transition.Part> ended(RolloutRecord next) {
        String id = next.plan().change();
        if (!next.phase().isEnd() || id.isEmpty()) return Optional.empty();
        // A stale read is enough, because the transaction compares the revision.
        return reads.one(Change.key(next.environment(), id), ReadLevel.STALE).flatMap(stored -> part(next, stored));
    }

    /**
     * Plans the update of a change that was released with its write, now that this rollout takes the write over or
     * records its rollback. The settings of the change wait for the outcome again.
     */
    public static Optional<Transition.Part> planReopening(StoreView view, RolloutRecord rollout) {
        String id = rollout.plan().change();
        if (id.isEmpty()) return Optional.empty();
        return view.get(Change.key(rollout.environment(), id)).map(stored -> {
            Change releasing = ChangeFlow.takenOver(Change.decode(stored.value()), rollout.number());
            Change next = rollout.phase().isEnd()
                    ? ChangeFlow.returnedByRollout(releasing, rollout.number(), describe(rollout))
                    : releasing;
            List<Operation> writes = new ArrayList<>(SettingsEdit.planUndo(rollout.environment(), next.edits()));
            writes.add(Operation.Put.of(stored.key(), next.encode()));
            return new Transition.Part(List.of(Compare.modRevisionIs(stored.key(), stored.modRevision())), writes);
        });
    }

    private static String describe(RolloutRecord ended) {
        return ended.describeOutcome() + (ended.reason().isEmpty() ? "" : ": " + ended.reason());
    }

    private Optional<Transition.Part> part(RolloutRecord next, KeyValue stored) {
        Change change = Change.decode(stored.value());
        // An unexpected state of the change must not prevent the rollout from ending.
        if (change.state() != ChangeState.RELEASING) return Optional.empty();
        Change after = next.phase() == Phase.COMMITTED
                ? ChangeFlow.released(change, results(next, change))
                : ChangeFlow.returnedByRollout(change, next.number(), describe(next));
        Bytes key = stored.key();
        List<Operation> writes = new ArrayList<>();
        writes.add(Operation.Put.of(key, after.encode()));
        if (next.phase() == Phase.COMMITTED) writes.addAll(SettingsEdit.planWrites(next.environment(), change.edits()));
        return Optional.of(new Transition.Part(List.of(Compare.modRevisionIs(key, stored.modRevision())), writes));
    }

    /** The record has only the current release. */
    private Change.Result readRuleResult(FileMove move, CanaryEdit edit) {
        long release = reads.one(FileKeys.pointer(move.file()), ReadLevel.STALE).stream()
                .flatMap(stored -> Pointer.decode(stored).listRules(true).stream())
                .filter(each -> each.name().equals(edit.name()))
                .mapToLong(GrayRule::release)
                .findFirst()
                .orElse(move.after());
        return new Change.Result(move.before(), release);
    }

    private List<Change.Result> results(RolloutRecord record, Change change) {
        if (record.plan().changesOnlyRules())
            return List.of(readRuleResult(
                    record.plan().files().get(0),
                    Objects.requireNonNull(change.edits().get(0).canary())));
        Map<Coordinate, FileMove> moves = new HashMap<>();
        for (FileMove each : record.plan().files()) moves.put(each.file(), each);
        List<Change.Result> results = new ArrayList<>();
        for (ChangeEdit each : change.edits()) {
            FileMove move = moves.get(change.file(record.environment(), each));
            // An edit whose content was already current has no move.
            results.add(
                    move == null
                            ? new Change.Result(each.base(), each.base())
                            : new Change.Result(move.before(), move.after()));
        }
        return results;
    }
}

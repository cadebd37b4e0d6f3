package dev.attune.workflows.history;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.changes.UndoPlan;
import dev.attune.api.changes.UndoResponse;
import dev.attune.config.change.Change;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.ChangeJson;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.UndoTarget;
import dev.attune.services.delivery.changes.WriteUndoer;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.files.outcomes.WriteResults;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.record.Delivered;
import java.util.List;

/**
 * Undoes one write, and leaves the later ones alone. Each call fails with {@code CONFLICT} if it would overwrite a later write.
 * Thread-safe; blocks.
 */
public final class UndoService {
    private final KeyspaceClient store;
    private final WritePipeline pipeline;
    private final ChangeService changes;
    private final RolloutService rollouts;
    private final WriteUndoer undoer;
    private final AuditIndex index;

    public UndoService(
            KeyspaceClient store,
            WritePipeline pipeline,
            ChangeService changes,
            RolloutService rollouts,
            Audit audit,
            AuditIndex index) {
        this.store = store;
        this.pipeline = pipeline;
        this.changes = changes;
        this.rollouts = rollouts;
        this.index = index;
        this.undoer = new WriteUndoer(store, pipeline, changes, audit);
    }

    /** Returns what the undo would do. */
    public UndoPlan preview(Principal caller, String environment, WriteSelector write) {
        caller.require(List.of(Verb.READ), environment, "", "");
        return undoer.preview(caller, find(caller, environment, write));
    }

    /** Releases the undo as a change, or aborts the rollout of a write that is in progress. */
    public Delivered<UndoResponse> release(
            Principal caller, String environment, WriteSelector write, WriteUndoer.Options options) {
        caller.require(List.of(Verb.ROLLBACK), environment, "", "");
        UndoTarget target = find(caller, environment, write);
        if (target.rollout() == 0 && target.rule() != null)
            return new Delivered<>(new UndoResponse(null, null), undoer.releaseRule(caller, target, options));
        if (target.rollout() == 0)
            return undoer.release(caller, target, options).map(change -> new UndoResponse(ChangeJson.of(change), null));

        rollouts.command(caller, environment, target.rollout(), RolloutControl.Kind.ABORT, options.message());
        return Delivered.atOnce(new UndoResponse(null, target.rollout()));
    }

    /** Submits the undo as a change request. */
    public Change submit(Principal caller, String environment, WriteSelector write, String message) {
        caller.require(List.of(Verb.EDIT), environment, "", "");
        UndoTarget target = find(caller, environment, write);
        if (target.rollout() > 0)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Rollout " + target.rollout() + " is in progress, and stopping it needs no approval.");
        return undoer.submit(caller, environment, target, message);
    }

    private UndoTarget find(Principal caller, String environment, WriteSelector write) {
        return findWhole(caller, environment, write).selectRemaining(new EditResolver(pipeline));
    }

    private UndoTarget findWhole(Principal caller, String environment, WriteSelector write) {
        if (write instanceof WriteSelector.OfChange change)
            return UndoTarget.of(environment, changes.get(caller, environment, change.id()));
        if (write instanceof WriteSelector.OfRollout rollout) {
            RolloutRecord record =
                    rollouts.get(caller, environment, rollout.number()).record();
            if (!record.plan().changesOnlyRules()) return UndoTarget.of(record);
            // Only the record of its write has the earlier rule.
            long revision = new Transactions(store)
                    .read(ReadLevel.LINEARIZABLE, view -> WriteResults.findWrite(view, environment, rollout.number()));
            return findWhole(caller, environment, new WriteSelector.AtRevision(revision));
        }

        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            WriteFinder finder = new WriteFinder(
                    view,
                    index,
                    new WriteResultReader(pipeline.rolloutIndex(), view, environment),
                    caller,
                    environment);
            return write instanceof WriteSelector.LastOfFile last
                    ? new LastWriteResolver(view, finder, caller, last.file()).resolve()
                    : finder.findAt(((WriteSelector.AtRevision) write).revision());
        });
    }
}

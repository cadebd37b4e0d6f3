package dev.attune.services.delivery.changes;

import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.StoredChanges.StoredChange;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Releases the rollback of several files as a new change. The instances vote on it as on any write. */
public final class ChangeRollback {

    private final Transactions transactions;
    private final WritePipeline pipeline;
    private final EditResolver resolver;
    private final Audit audit;

    ChangeRollback(KeyspaceClient reads, WritePipeline pipeline, Audit audit) {

        this.transactions = new Transactions(reads);
        this.pipeline = pipeline;
        this.resolver = new EditResolver(pipeline);
        this.audit = audit;
    }

    Delivered<Change> run(Supplier<StoredChange> change, String undoId, String who, String message) {
        return transactions.run(view -> commit(view, change.get(), undoId, who, message));
    }

    private Delivered<Change> commit(StoreView view, StoredChange held, String undoId, String who, String message) {

        String environment = held.environment();
        String why = message.isEmpty() ? "Undo change " + held.change().id() : message;
        List<FileEdit> items = UndoTarget.of(environment, held.change())
                .selectRemaining(resolver)
                .toEdits();
        Batch batch = new Batch(
                items,
                new ReleaseMetadata(who, why, audit.millis(), ReleaseMetadata.ANY_BASE).asRollback(),
                Clearance.UNDO);
        return release(view, batch, null, undoId, held);
    }

    /**
     * Commits a batch of rollbacks and deletions.
     *
     * @param strategy null for the default of the environment
     * @param undone the change that the batch reverses; null for none
     */
    Delivered<Change> release(
            StoreView view,
            Batch batch,
            @Nullable WriteStrategy strategy,
            String undoId,
            @Nullable StoredChange undone) {
        List<FileEdit> items = batch.edits();
        String environment = items.get(0).file().environment();
        String who = batch.metadata().author();
        String why = batch.metadata().message();
        PreparedWrite prepared = pipeline.submit(view, batch, DeliveryRequest.direct(strategy, undoId))
                .prepare();
        List<ChangeEdit> edits = IntStream.range(0, items.size())
                .mapToObj(i ->
                        toEdit(items.get(i), prepared.writes().moves().get(i).before()))
                .toList();
        Change pending = new Change(
                undoId,
                ChangeState.RELEASING,
                who,
                why,
                batch.metadata().timeMillis(),
                edits,
                List.of(),
                0,
                "",
                List.of());
        Change undo = ChangeFlow.released(pending, ChangeReleases.toResults(prepared.writes()));
        boolean byRollout = prepared.writes().rollout() != null;
        List<Operation> writes = new ArrayList<>();
        writes.add(Operation.Put.of(Change.key(environment, undoId), (byRollout ? pending : undo).encode()));
        writes.add(audit.record(
                who,
                "change.rollback",
                environment + "/" + (undone == null ? undoId : undone.change().id()),
                why));
        if (!byRollout) writes.addAll(ChangeReleases.auditFiles(audit, who, environment, undo));
        if (prepared.committer() != null || byRollout) writes.addAll(storeTexts(view, environment, undoId, batch));
        DeliveryStatus status = prepared.commit(view, undone == null ? List.of() : undone.unchanged(), writes);
        pipeline.checks().runAfterCommit(prepared, status.revision());
        return ChangeReleases.toResult(undo, status);
    }

    /** If its rollout is rolled back, the change can be released again, which needs its contents. */
    private List<Operation> storeTexts(StoreView view, String environment, String id, Batch batch) {
        List<Operation> writes = new ArrayList<>();
        for (int i = 0; i < batch.edits().size(); i++)
            if (batch.edits().get(i) instanceof FileEdit.RollBack back)
                writes.add(Operation.Put.of(
                        Change.textKey(environment, id, i), resolver.resolveContent(view, back, batch.metadata())));
        return writes;
    }

    static ChangeEdit toEdit(FileEdit item, long base) {
        Coordinate file = item.file();
        return new ChangeEdit(
                file.application(),
                file.cluster(),
                file.file(),
                item instanceof FileEdit.Delete,
                base,
                null,
                null,
                true,
                item.reversal(),
                List.of());
    }
}

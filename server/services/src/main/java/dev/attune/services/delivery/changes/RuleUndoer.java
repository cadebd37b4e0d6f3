package dev.attune.services.delivery.changes;

import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.RuleSteps;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Undoes the write of a canary rule. A change cannot drop a rule, so this is a direct write. Thread-safe; blocks. */
record RuleUndoer(WritePipeline pipeline, Audit audit) {
    /** Returns the undo of a target that has a rule. Taking a rule away never needs an approval. */
    Batch plan(StoreView view, UndoTarget target, ReleaseMetadata metadata) {
        UndoTarget.Rule rule = Objects.requireNonNull(target.rule());
        FileEdit edit =
                new RuleSteps(pipeline).planUndo(view, target.moves().get(0).file(), rule.step());
        return Batch.ofOne(
                edit,
                metadata,
                rule.isLast() || edit instanceof FileEdit.DropCanary ? Clearance.UNDO : Clearance.ROLLOUT);
    }

    /** @param strategy null for the default of the environment */
    DeliveryStatus release(
            StoreView view, UndoTarget target, ReleaseMetadata metadata, @Nullable WriteStrategy strategy) {
        Batch batch = plan(view, target, metadata);
        FileEdit.OfCanary edit = (FileEdit.OfCanary) batch.edits().get(0);
        PreparedWrite write = pipeline.submit(view, batch, DeliveryRequest.direct(strategy, ""))
                .prepare();
        var undone = new RollbackRecord.Rule(edit.file(), Objects.requireNonNull(target.revision()));
        List<Operation> records = List.of(
                new RollbackRecord(
                                metadata.author(),
                                metadata.timeMillis(),
                                write.writes().rollout() != null,
                                List.of(),
                                undone)
                        .store(),
                audit.record(metadata.author(), edit.auditAction(), edit.auditTarget(), metadata.message()));
        return write.commit(view, List.of(), records);
    }
}

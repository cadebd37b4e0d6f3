package dev.attune.services.changes;

import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.kv.Operation;
import dev.attune.services.audit.Audit;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.Batch;
import dev.attune.services.pipeline.Clearance;
import dev.attune.services.pipeline.DeliveryRequest;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.FileEdit;
import dev.attune.services.pipeline.PreparedWrite;
import dev.attune.services.pipeline.RuleSteps;
import dev.attune.services.pipeline.WritePipeline;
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
        PreparedWrite write = pipeline.decide(view, batch, DeliveryRequest.direct(strategy, ""))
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

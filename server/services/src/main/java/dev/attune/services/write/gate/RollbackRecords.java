package dev.attune.services.write.gate;

import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.Reversal;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.undo.Direction;
import dev.attune.services.write.undo.ReleaseChain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates the {@link RollbackRecord} of a write. */
final class RollbackRecords {
    private RollbackRecords() {}

    /** Returns nothing unless the batch rolls a file back, or drops a canary rule as a way back. */
    static Optional<Operation> plan(Plan plan, List<PlannedWrites.Move> moves, boolean byRollout) {
        Batch batch = plan.batch();
        ReleaseMetadata metadata = batch.metadata();
        if (metadata.kind() != ReleaseKind.ROLLBACK
                && plan.files().size() == 1
                && batch.edits().get(0) instanceof FileEdit.DropCanary drop
                && plan.files().get(0).direction() == Direction.RULE_BACK)
            return Optional.of(new RollbackRecord(
                            metadata.author(),
                            metadata.timeMillis(),
                            byRollout,
                            List.of(),
                            new RollbackRecord.Rule(drop.file(), 0))
                    .store());
        boolean rollback = metadata.kind() == ReleaseKind.ROLLBACK
                || batch.edits().stream().anyMatch(each -> each.reversal() != null);
        // Only a dry run lacks the move of an edit.
        if (!rollback || moves.size() < batch.edits().size()) return Optional.empty();

        List<RollbackRecord.Entry> files = new ArrayList<>();
        for (int i = 0; i < moves.size() && files.size() < RollbackRecord.FILES_MAX; i++) {
            PlannedWrites.Move move = moves.get(i);
            FileEdit edit = batch.edits().get(i);
            Reversal reversal = edit instanceof FileEdit.Delete ? Reversal.backTo(0) : edit.reversal();
            if (reversal == null || move.before() == move.after()) continue;
            List<Long> passed = reversal.undone() != null || reversal.restored() == 0
                    ? null
                    : ReleaseChain.listSince(plan.files().get(i).snapshot(), reversal.restored())
                            .orElse(null);
            files.add(new RollbackRecord.Entry(move.file(), move.before(), move.after(), reversal, passed));
        }
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(new RollbackRecord(metadata.author(), metadata.timeMillis(), byRollout, files).store());
    }
}

package dev.attune.workflows.retries;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.rollout.OutcomeMessages;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.OpenWrites;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored write of a request, and its outcome so far.
 *
 * @param failure the message for the writer; null unless the write was refused, stopped or undone
 */
record RetriedWrite(
        long number,
        WriteRecord record,
        WriteResult result,
        @Nullable String failure) {
    /** Returns nothing while the instances' reports are awaited and no rollout has taken the write over. Blocks. */
    static Optional<RetriedWrite> read(StoreView view, RolloutIndexCache rollouts, long number, String auditRecord) {
        AuditRecord audited = view.get(AuditRecord.key(auditRecord))
                .map(stored -> AuditRecord.decode(stored.value()))
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "its record is no longer retained"));
        WriteRecord record = Objects.requireNonNull(audited.write());
        String environment = record.environment();
        if (view.range(OpenWrites.toRange(environment)).stream().anyMatch(each -> each.createRevision() == number))
            return Optional.empty();
        WriteResult result = audited.action().equals("file.refused")
                ? WriteResult.of(Outcome.REFUSED, audited.detail())
                : WriteResults.read(view, environment, number, record.rollout())
                        .orElse(WriteResult.of(Outcome.RELEASED, ""));
        String failure = WriteResults.isStopped(view, environment, result)
                ? OutcomeMessages.describeStopped(result.reason())
                : switch (result.outcome()) {
                    case IN_PROGRESS -> null;
                    case REFUSED -> OutcomeMessages.describeRefused(result.reason());
                    case ROLLED_BACK -> OutcomeMessages.describeUndone(result.reason());
                    case RELEASED ->
                        isUndoneByAttune(view, rollouts, number, record)
                                ? "The write was undone by " + WriteRecord.UNDO_AUTHOR + "."
                                : null;
                };
        return Optional.of(new RetriedWrite(number, record, result, failure));
    }

    /** A person's rollback is a later write like any other. */
    private static boolean isUndoneByAttune(
            StoreView view, RolloutIndexCache rollouts, long number, WriteRecord record) {
        UndoneWrites undone = new UndoneWrites(view.store(), rollouts, view, record.environment(), record.timeMillis());
        List<FileMove> moves = listEdits(record).stream()
                .filter(each -> !each.changesOnlyRule())
                .map(each -> new FileMove(each.file(), each.before(), each.after()))
                .toList();
        return undone.findOfRule(number)
                .or(() -> undone.find(moves))
                .filter(undo -> undo.by().equals(WriteRecord.UNDO_AUTHOR))
                .isPresent();
    }

    static List<WriteRecord.Edit> listEdits(WriteRecord record) {
        return Objects.requireNonNullElse(record.files(), List.of());
    }

    /** Returns whether a rollout has yet to decide the outcome. */
    boolean isOpen() {
        return result.outcome() == Outcome.IN_PROGRESS;
    }
}

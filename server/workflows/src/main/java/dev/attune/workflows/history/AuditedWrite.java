package dev.attune.workflows.history;

import dev.attune.api.overview.HistoryPage;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditTexts;
import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.change.Change;
import dev.attune.config.release.FileKeys;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.ChangeSuffix;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.write.course.IncidentRepair;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A write as its transaction has recorded it. The history, the undo and the bake time read writes only in this form.
 *
 * @param who the caller that made it
 * @param change the id of its change request; empty for none
 * @param rollout the rollout that it started; 0 for none
 * @param checks see {@link WriteRecord#checks}
 * @param refusal why the instances refused it before it was stored; null if they did not
 * @param mayBeOpen whether its outcome may have been decided after its commit
 * @param repaired the applications, each as {@code ENV/APP}, whose incident let it go out at once
 */
record AuditedWrite(
        long revision,
        long timeMillis,
        String who,
        String message,
        String change,
        long rollout,
        boolean emergency,
        boolean intended,
        @Nullable String checks,
        @Nullable String refusal,
        boolean mayBeOpen,
        List<Edit> files,
        List<String> repaired) {

    /** Returns the write of a transaction; empty if it changed no file of the environment. */
    static Optional<AuditedWrite> read(StoreView view, String environment, AuditScanner.Commit commit) {
        List<AuditRecord> records = commit.records().stream()
                .filter(each -> each.target().startsWith(environment + "/")
                        || (each.write() != null && each.write().environment().equals(environment)))
                .toList();
        AuditRecord main = records.stream()
                .filter(each -> each.write() != null)
                .findFirst()
                .or(() -> AuditTexts.reconstruct(environment, records))
                .orElse(null);
        if (main == null) return Optional.empty();
        WriteRecord write = Objects.requireNonNull(main.write());
        String change = write.change().isEmpty() && write.checks() == null
                ? AuditTexts.findChange(environment, records)
                : write.change();
        List<Edit> files =
                write.files() != null ? write.files() : EarlierWrites.listFiles(view, environment, records, change);
        if (files.isEmpty()) return Optional.empty();
        return Optional.of(new AuditedWrite(
                commit.revision(),
                write.timeMillis(),
                main.who(),
                ChangeSuffix.strip(write.message(), change),
                change,
                write.rollout(),
                AuditTexts.find(records, "file.emergency").isPresent(),
                AuditTexts.find(records, "file.intended").isPresent(),
                write.checks(),
                AuditTexts.find(records, "file.refused")
                        .map(AuditRecord::detail)
                        .orElse(null),
                write.awaited(),
                followRollout(view, environment, write.rollout(), files),
                listRepaired(records)));
    }

    /** A queued rollout gets its real releases when it starts, and audit records never change. */
    private static List<Edit> followRollout(StoreView view, String environment, long rollout, List<Edit> files) {
        if (rollout == 0 || files.get(0).action() == Action.RESTART) return files;
        Map<Coordinate, FileMove> moves = view.get(RolloutKeys.record(environment, rollout)).stream()
                .flatMap(stored -> RolloutRecordCodec.decodeRecord(stored.value()).plan().files().stream())
                .collect(Collectors.toMap(FileMove::file, each -> each));
        return files.stream()
                .map(each -> {
                    FileMove move = moves.get(each.file());
                    return move == null || each.rule() != null
                            ? each
                            : new Edit(each.file(), each.action(), move.before(), move.after());
                })
                .toList();
    }

    private static List<String> listRepaired(List<AuditRecord> records) {
        return records.stream()
                .filter(each -> each.action().equals(IncidentRepair.AUDIT_ACTION))
                .flatMap(each -> Stream.of(each.target().split(", ", -1)))
                .toList();
    }

    static Optional<Change> readChange(StoreView view, String environment, String id) {
        return id.isEmpty()
                ? Optional.empty()
                : view.get(Change.key(environment, id)).map(each -> Change.decode(each.value()));
    }

    /** Returns the steps that an undo would reverse; empty if a release is not known. */
    Optional<List<FileMove>> findMoves(StoreView view) {
        if (files.stream().anyMatch(each -> each.before() == AuditTexts.UNKNOWN)) return Optional.empty();
        return Optional.of(files.stream()
                .filter(each -> isReversible(view, each))
                .map(each -> new FileMove(each.file(), each.before(), each.after()))
                .toList());
    }

    /** Returns the rollback that has undone this write, which must have been released. */
    Optional<HistoryPage.Undo> findUndo(StoreView view, UndoneWrites undone) {
        return files.get(0).changesOnlyRule()
                ? undone.findOfRule(revision)
                : findMoves(view).flatMap(undone::find);
    }

    private boolean isReversible(StoreView view, Edit edit) {
        return switch (edit.action()) {
            case RELEASE, DELETE, CANARY_RELEASE -> true;
            // A write that only stops a rollout makes no release.
            case ROLLBACK ->
                edit.after() > edit.before()
                        && view.get(FileKeys.release(edit.file(), edit.after())).stream()
                                .allMatch(made -> made.createRevision() == revision);
            case TUNING, RESTART, CANARY_SET, CANARY_CHANGE, CANARY_DROP -> false;
        };
    }

    /** Returns whether this write is a rollback. One that deletes a file, or went through a change request, has ordinary edits. */
    boolean isRollback(StoreView view) {
        return files.stream().anyMatch(each -> each.action() == Action.ROLLBACK)
                || view.range(RollbackRecord.between(timeMillis, timeMillis + 1)).stream()
                        .anyMatch(each -> each.createRevision() == revision);
    }

    /** Returns this write with the numbers of all its releases that are retained. */
    AuditedWrite complete(StoreView view) {
        return withFiles(files.stream()
                .map(each -> EarlierWrites.complete(view, each, revision))
                .toList());
    }

    AuditedWrite withFiles(List<Edit> selected) {
        return new AuditedWrite(
                revision,
                timeMillis,
                who,
                message,
                change,
                rollout,
                emergency,
                intended,
                checks,
                refusal,
                mayBeOpen,
                selected,
                repaired);
    }
}

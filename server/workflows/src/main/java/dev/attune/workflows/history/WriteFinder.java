package dev.attune.workflows.history;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.audit.RuleStep;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.change.Change;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.UndoTarget;
import dev.attune.services.files.outcomes.ErasedName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds a write in the audit log for an undo. The caller must be able to read all of its files. Not thread-safe; blocks. */
final class WriteFinder {
    private final StoreView view;
    private final AuditIndex index;
    private final WriteResultReader results;
    private final Principal caller;
    private final String environment;

    WriteFinder(StoreView view, AuditIndex index, WriteResultReader results, Principal caller, String environment) {
        this.view = view;
        this.index = index;
        this.results = results;
        this.caller = caller;
        this.environment = environment;
    }

    UndoTarget findAt(long revision) {
        return toTarget(readAt(revision));
    }

    AuditedWrite readAt(long revision) {
        return scan(environment, Math.min(revision, view.revision()) + 1, 0)
                .findFirst()
                .filter(each -> each.revision() == revision)
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.NOT_FOUND,
                        "There is no write " + revision + " in " + environment
                                + ". To list the writes, run: attune history " + environment));
    }

    /** Returns the selected write of a file that took effect or was stopped last. Tuning and restarts do not count. */
    Optional<AuditedWrite> findLast(Coordinate file, Predicate<AuditedWrite> selected) {
        Predicate<AuditedWrite> counts = each -> affects(each, file) && selected.test(each);
        String rollouts = WriteLabels.ofRollouts(file);
        // A rollout that began earlier may have ended later.
        return scan(WriteLabels.ofFile(file), Long.MAX_VALUE, 0)
                .filter(counts)
                .findFirst()
                .map(newest -> scan(rollouts, newest.revision(), results.findEarliestStart(newest.timeMillis()))
                        .filter(each -> each.rollout() > 0 && counts.test(each))
                        .reduce(
                                newest,
                                (last, each) -> findEffectRevision(each) > findEffectRevision(last) ? each : last));
    }

    private long findEffectRevision(AuditedWrite write) {
        return write.rollout() == 0
                ? write.revision()
                : view.get(WriteResult.key(write.revision()))
                        .filter(stored -> WriteResult.decode(stored.value()).outcome() != Outcome.IN_PROGRESS)
                        .map(KeyValue::modRevision)
                        .orElse(write.revision());
    }

    private Stream<AuditedWrite> scan(String label, long beforeRevision, long sinceMillis) {
        AuditScanner log =
                new AuditScanner(view, beforeRevision, sinceMillis, '"' + environment).select(index, Set.of(label));
        return Stream.iterate(log.next(Integer.MAX_VALUE), Optional::isPresent, previous -> log.next(Integer.MAX_VALUE))
                .flatMap(commit -> AuditedWrite.read(view, environment, commit.orElseThrow()).stream());
    }

    private static boolean affects(AuditedWrite write, Coordinate file) {
        return write.files().stream()
                .anyMatch(each ->
                        each.file().equals(file) && each.action() != Action.TUNING && each.action() != Action.RESTART);
    }

    boolean hasFailed(AuditedWrite write) {
        return results.read(write).hasFailed();
    }

    /** Returns a write without the files of applications that were erased since, unless it has no others. */
    AuditedWrite skipErased(AuditedWrite write) {
        List<Edit> left = write.files().stream()
                .filter(each -> !ErasedName.isErasedAfter(view, each.file(), write.revision()))
                .toList();
        return left.isEmpty() ? write : write.withFiles(left);
    }

    UndoTarget toTarget(AuditedWrite whole) {
        AuditedWrite write = skipErased(whole);
        write.files().forEach(each -> caller.require(each.file(), Verb.READ));
        WriteResult result = results.read(write);
        if (result.hasFailed())
            throw refuse("This write was refused, stopped or already undone, so there is nothing to undo.");

        Optional<Change> change = AuditedWrite.readChange(view, environment, write.change());
        String author = change.map(Change::author).orElse(write.who());
        long rollout = result.outcome() == Outcome.IN_PROGRESS ? result.rollout() : 0;
        Edit first = write.files().get(0);
        RuleStep step = first.step();
        if (step != null)
            return new UndoTarget(
                    "write " + write.revision(),
                    write.revision(),
                    author,
                    write.message(),
                    List.of(new FileMove(first.file(), first.before(), first.after())),
                    rollout,
                    new UndoTarget.Rule(step, isLast(write, first.file()) && !write.isRollback(view)));
        List<FileMove> moves = write.complete(view)
                .findMoves(view)
                .or(() -> change.map(each -> UndoTarget.of(environment, each).moves()))
                .orElseThrow(() -> refuse(
                        "The releases of this write are not known (expected: an undo back to a release or a time)"));
        if (moves.isEmpty()) throw refuse(explainIrreversible(write.files().get(0)));

        return new UndoTarget("write " + write.revision(), write.revision(), author, write.message(), moves, rollout);
    }

    private boolean isLast(AuditedWrite write, Coordinate file) {
        return findLast(file, each -> !hasFailed(each))
                .filter(last -> last.revision() == write.revision())
                .isPresent();
    }

    private static String explainIrreversible(Edit edit) {
        String rule = edit.file() + " " + edit.rule();
        return switch (edit.action()) {
            case CANARY_SET, CANARY_CHANGE ->
                "This write has set a canary rule. To remove it, run: attune canary drop " + rule;
            case CANARY_DROP -> "This write has dropped a canary rule. To set it again, use: attune canary set " + rule;
            case TUNING -> "A tuning policy made this write. To replace its value, use attune set.";
            case RESTART, ROLLBACK, RELEASE, DELETE, CANARY_RELEASE ->
                "This write changed no file, so there is nothing to undo.";
        };
    }

    static AttuneException refuse(String message) {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, message);
    }
}

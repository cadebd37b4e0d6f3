package dev.attune.workflows.history;

import dev.attune.api.files.DiffResponse;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.audit.AuditTexts;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.change.Change;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.course.RequiredChecks;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A write that a {@link WriteFeed} has found, with what the history knows of it. Each method reads a view. Immutable. */
public record TracedWrite(String environment, AuditedWrite write, RolloutIndexCache rollouts) {

    public long revision() {
        return write.revision();
    }

    /** Returns the time of its commit, in epoch milliseconds. */
    public long timeMillis() {
        return write.timeMillis();
    }

    public List<Edit> files() {
        return write.files();
    }

    public boolean isTuningStep() {
        return write.files().stream().allMatch(each -> each.action() == Action.TUNING);
    }

    /** Returns its edits, with the numbers of their releases if they are retained. */
    public List<Edit> readEdits(StoreView view) {
        return write.complete(view).files();
    }

    /** Returns its first edit, with the numbers of its releases if they are retained. */
    public Edit readFirstEdit(StoreView view) {
        return EarlierWrites.complete(view, write.files().get(0), write.revision());
    }

    /** Returns whether it is a protected write that has reached no more than its canaries. */
    public boolean isOnCanary(StoreView view) {
        return write.rollout() > 0
                && view.get(RolloutKeys.record(environment, write.rollout()))
                        .map(stored -> RolloutRecordCodec.decodeRecord(stored.value()))
                        .filter(each -> each.kind() == RolloutKind.PROTECTED_WRITE && each.phase() != Phase.DO_COMMIT)
                        .isPresent();
    }

    public boolean isEmergency() {
        return write.emergency();
    }

    /** Returns whether its author has said that its effect is intended, or its team has listed all its keys as needing no test. */
    public boolean isIntended() {
        return write.intended() || RequiredChecks.LISTED_KEYS.word().equals(write.checks());
    }

    /** Returns whether it went out at once because an application was in an incident. */
    public boolean isRepairOf(String application) {
        return write.repaired().contains(environment + "/" + application);
    }

    /** Returns whether it is known to do nothing but switch flags off. */
    public boolean turnsOff(StoreView view) {
        if (!write.files().stream().allMatch(each -> each.file().file().equals(FlagFileValidator.FILE))) return false;
        EditComparison comparison = new EditComparison(view, "");
        return write.complete(view).files().stream().allMatch(comparison::switchesFlagsOff);
    }

    /** Returns the author of its change request, or else its caller. */
    public String readAuthor(StoreView view) {
        return AuditedWrite.readChange(view, environment, write.change())
                .map(Change::author)
                .orElse(write.who());
    }

    public boolean isUndo(StoreView view) {
        return write.isRollback(view);
    }

    /** Returns whether it had to be tested, as a rollback must that brings values which were never current. */
    public boolean neededTest() {
        return Stream.of(RequiredChecks.values())
                .anyMatch(each -> each.hasTest() && each.word().equals(write.checks()));
    }

    public WriteResult readResult(StoreView view) {
        return new WriteResultReader(rollouts, view, environment).read(write);
    }

    /** The first of some keys, and the number of all. */
    public record Keys(List<String> first, int count) {}

    /** Returns the keys that it changed in the selected files. A file without known keys stands for them. */
    public Keys listKeys(StoreView view, Predicate<Coordinate> selected) {
        EditComparison comparison = new EditComparison(view, "");
        Set<String> names = new LinkedHashSet<>();
        int unlisted = 0;
        for (Edit edit : write.complete(view).files()) {
            if (!selected.test(edit.file()) || edit.action() == Action.RESTART) continue;
            Optional<HistoryPage.File> file = comparison.isFull() ? Optional.empty() : comparison.describe(edit);
            List<DiffResponse.Key> keys = file.map(HistoryPage.File::keys).orElse(List.of());
            unlisted += file.map(HistoryPage.File::moreKeys).orElse(0);
            keys.forEach(each -> names.add(each.key()));
            if (keys.isEmpty()) names.add(edit.file().file());
        }
        return new Keys(List.copyOf(names), names.size() + unlisted);
    }

    /** Returns whether it adds, replaces or removes a secret, or whether that is not known. */
    public boolean mayChangeSecret(StoreView view) {
        return write.complete(view).files().stream()
                .anyMatch(each -> each.before() == AuditTexts.UNKNOWN
                        || !listSecrets(view, each.file(), each.before())
                                .equals(listSecrets(view, each.file(), each.after())));
    }

    private static List<String> listSecrets(StoreView view, Coordinate file, long release) {
        if (release <= 0) return List.of();
        return view.get(FileKeys.release(file, release)).map(StoredRelease::decode).stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(TextFile.shown(each.release().text())), each.bindings().values().stream()))
                .flatMap(each -> Secrets.tokens(each).stream())
                .sorted()
                .toList();
    }

    /** Returns who has undone it. */
    public Optional<String> findUndoer(StoreView view) {
        return write.complete(view)
                .findUndo(view, new UndoneWrites(view.store(), rollouts, view, environment, write.timeMillis()))
                .map(HistoryPage.Undo::by);
    }
}

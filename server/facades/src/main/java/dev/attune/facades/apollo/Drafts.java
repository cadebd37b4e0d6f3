package dev.attune.facades.apollo;

import dev.attune.access.Principal;
import dev.attune.centre.changes.ChangeService;
import dev.attune.centre.changes.DraftVersion;
import dev.attune.centre.files.FileService;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeState;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What was edited of a namespace and is not released: a change of whoever edits, with a message that names the file. Callable
 * from any thread; never blocks.
 */
final class Drafts {
    private static final int ATTEMPTS_MAX = 64;
    private static final int ID_LENGTH = 12;
    private static final String MESSAGE_PREFIX = "Edited by Apollo's API: ";
    private static final Set<ChangeState> UNRELEASED =
            Set.of(ChangeState.DRAFT, ChangeState.REVIEW, ChangeState.APPROVED);

    private final FileService files;
    private final ChangeService changes;

    Drafts(FileService files, ChangeService changes) {
        this.files = files;
        this.changes = changes;
    }

    /**
     * The text of a file as its next release would be.
     *
     * @param version has no change if nothing waits to be released
     * @param base the release that it goes on from; 0 for none
     */
    record Draft(DraftVersion version, long base, Bytes text) {}

    /** The drafts of one caller in an environment, and the ids of all of that caller's changes. */
    record OwnChanges(List<Change> drafts, Set<String> ids) {}

    private static String message(Coordinate file) {
        return MESSAGE_PREFIX + file;
    }

    /** Returns the changes that hold the caller's drafts. This reads all changes of the environment. */
    CompletableFuture<OwnChanges> listOpen(Principal caller, String environment) {
        Set<String> ids = new HashSet<>();
        return changes.find(caller, environment, each -> {
                    if (!each.author().equals(caller.name())) return false;
                    ids.add(each.id());
                    return each.state() == ChangeState.DRAFT && each.message().startsWith(MESSAGE_PREFIX);
                })
                .thenApply(drafts -> new OwnChanges(drafts, ids));
    }

    /** Returns what the caller would release. */
    CompletableFuture<Draft> of(Principal caller, Coordinate file) {
        return listOpen(caller, file.environment()).thenCompose(open -> of(caller, file, open));
    }

    /** Returns the same, given the result of {@link #listOpen}. */
    CompletableFuture<Draft> of(Principal caller, Coordinate file, OwnChanges open) {
        String message = message(file);
        for (Change change : open.drafts)
            if (change.message().equals(message))
                return changes.texts(caller, file.environment(), change.id())
                        .thenApply(texts -> new Draft(
                                new DraftVersion(change.id(), change, texts),
                                change.edits().get(0).base(),
                                texts.get(0)));
        DraftVersion absent = new DraftVersion(deriveId(caller, file, open.ids), null, List.of());
        return released(caller, file).thenApply(current -> new Draft(absent, current.base, current.text));
    }

    /** Concurrent requests derive the same id on every node, so only one of them can create the draft. */
    private static String deriveId(Principal caller, Coordinate file, Set<String> taken) {
        for (int i = 0; ; i++) {
            String id = Digests.sha256(Bytes.utf8(i + " " + file + " " + caller.name()))
                    .substring(0, ID_LENGTH);
            if (!taken.contains(id)) return id;
        }
    }

    /** The number and the text of the current release; 0 and empty if there is none. */
    record Released(long base, Bytes text) {}

    CompletableFuture<Released> released(Principal caller, Coordinate file) {
        return files.read(caller, file, ReadLevel.LINEARIZABLE).handle((view, failure) -> {
            if (failure == null)
                return new Released(view.release().number(), view.release().text());
            if (Problems.unwrap(failure) instanceof AttuneException known && known.code() == ErrorCode.NOT_FOUND)
                return new Released(0, Bytes.EMPTY);
            throw new CompletionException(failure);
        });
    }

    /** Goes on editing. */
    CompletableFuture<Change> edit(Principal caller, Coordinate file, UnaryOperator<Bytes> edit) {
        return of(caller, file)
                .thenCompose(read -> update(
                        caller, file, read, 1, now -> save(caller, file, now, edit.apply(now.text), message(file))));
    }

    /** Runs a step that saves the draft, and repeats it if another request has saved the draft first. */
    private <T> CompletableFuture<T> update(
            Principal caller, Coordinate file, Draft read, int attempt, Function<Draft, CompletableFuture<T>> step) {
        return step.apply(read).exceptionallyCompose(failure -> {
            if (!(Problems.unwrap(failure) instanceof AttuneException known)
                    || known.code() != ErrorCode.CONFLICT
                    || attempt == ATTEMPTS_MAX) return CompletableFuture.failedFuture(failure);
            return of(caller, file).thenCompose(now -> {
                if (!now.equals(read)) return update(caller, file, now, attempt + 1, step);
                if (now.version.change() == null) throw known;
                return released(caller, file).thenCompose(current -> {
                    // Other requests can change the draft and restore it, so an equal draft need not be outdated.
                    if (current.base == now.base) return update(caller, file, now, attempt + 1, step);
                    throw new AttuneException(
                            ErrorCode.CONFLICT,
                            known.getMessage() + ". Your unreleased edits are in change " + now.version.id() + " of "
                                    + file.environment()
                                    + ". Discard it with attune change reject, and repeat the edits.");
                });
            });
        });
    }

    private CompletableFuture<Change> save(Principal caller, Coordinate file, Draft draft, Bytes text, String message) {
        ChangeEdit edit = new ChangeEdit(file.application(), file.cluster(), file.file(), false, draft.base);
        List<ChangeService.Text> texts = List.of(new ChangeService.Text(edit, text));
        return changes.saveIfUnchanged(caller, file.environment(), draft.version, message, texts);
    }

    /** Releases the draft, or continues an earlier attempt with the same message. If there is neither, the current release stays. */
    CompletableFuture<?> release(Principal caller, Coordinate file, String why, boolean emergency) {
        String message = why.isEmpty() ? message(file) : why;
        return of(caller, file)
                .thenCompose(read -> update(
                        caller,
                        file,
                        read,
                        1,
                        draft -> draft.version.change() == null
                                ? findAttempt(caller, file, draft.base, message)
                                : save(caller, file, draft, draft.text, message).thenApply(Optional::of)))
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : submitAndRelease(caller, file.environment(), found.get(), emergency));
    }

    /** A release that was refused leaves its change behind, under its message. A change with another message may be unrelated. */
    private CompletableFuture<Optional<Change>> findAttempt(
            Principal caller, Coordinate file, long base, String message) {
        ChangeEdit edit = new ChangeEdit(file.application(), file.cluster(), file.file(), false, base);
        Predicate<Change> same = each -> UNRELEASED.contains(each.state())
                && each.dueMillis() == 0
                && each.author().equals(caller.name())
                && each.edits().equals(List.of(edit));
        return changes.find(caller, file.environment(), same).thenApply(pending -> {
            Optional<Change> attempt = pending.stream()
                    .filter(each -> each.message().equals(message))
                    .findFirst();
            if (attempt.isPresent() || pending.isEmpty()) return attempt;
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Nothing was released. Your edits are in change "
                            + pending.get(0).id() + " of " + file.environment()
                            + ". Release that change, or repeat the earlier request with the same title and comment.");
        });
    }

    private CompletableFuture<?> submitAndRelease(
            Principal caller, String environment, Change change, boolean emergency) {
        CompletableFuture<Change> submission = change.state() == ChangeState.DRAFT
                ? changes.submit(caller, environment, change.id())
                : CompletableFuture.completedFuture(change);
        return submission.thenCompose(submitted -> {
            if (submitted.state() != ChangeState.APPROVED)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Somebody has to approve change " + change.id() + " of " + environment + " first."
                                + (emergency ? " isEmergencyPublish does not bypass approvals." : ""));
            return changes.release(caller, environment, change.id());
        });
    }
}

package dev.attune.facades.apollo;

import dev.attune.access.Principal;
import dev.attune.centre.changes.ChangeService;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What was edited of a namespace and is not released: a change of whoever edits, with a message that names the file. Callable
 * from any thread; never blocks.
 */
final class Drafts {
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
     * @param change its id; empty when nothing waits to be released
     * @param base the release that it goes on from; 0 for none
     */
    record Draft(String change, long base, Bytes text) {}

    private static String message(Coordinate file) {
        return MESSAGE_PREFIX + file;
    }

    /** Returns the changes that hold the caller's drafts. This reads all changes of the environment. */
    CompletableFuture<List<Change>> listOpen(Principal caller, String environment) {
        return changes.find(
                caller,
                environment,
                each -> each.state() == ChangeState.DRAFT
                        && each.author().equals(caller.name())
                        && each.message().startsWith(MESSAGE_PREFIX));
    }

    /** Returns what the caller would release. */
    CompletableFuture<Draft> of(Principal caller, Coordinate file) {
        return listOpen(caller, file.environment()).thenCompose(open -> of(caller, file, open));
    }

    /** Returns the same, given the result of {@link #listOpen}. */
    CompletableFuture<Draft> of(Principal caller, Coordinate file, List<Change> open) {
        String message = message(file);
        for (Change change : open)
            if (change.message().equals(message))
                return changes.texts(caller, file.environment(), change.id())
                        .thenApply(texts ->
                                new Draft(change.id(), change.edits().get(0).base(), texts.get(0)));
        return released(caller, file);
    }

    /** Returns the current release as a draft without edits. */
    CompletableFuture<Draft> released(Principal caller, Coordinate file) {
        return files.read(caller, file, ReadLevel.LINEARIZABLE).handle((view, failure) -> {
            if (failure == null)
                return new Draft("", view.release().number(), view.release().text());
            if (Problems.unwrap(failure) instanceof AttuneException known && known.code() == ErrorCode.NOT_FOUND)
                return new Draft("", 0, Bytes.EMPTY);
            throw new CompletionException(failure);
        });
    }

    /** Goes on editing. */
    CompletableFuture<Change> edit(Principal caller, Coordinate file, UnaryOperator<Bytes> edit) {
        return of(caller, file).thenCompose(now -> save(caller, file, now, edit.apply(now.text), message(file)));
    }

    private CompletableFuture<Change> save(Principal caller, Coordinate file, Draft draft, Bytes text, String message) {
        ChangeEdit edit = new ChangeEdit(file.application(), file.cluster(), file.file(), false, draft.base);
        List<ChangeService.Text> texts = List.of(new ChangeService.Text(edit, text));
        return draft.change.isEmpty()
                ? changes.create(caller, file.environment(), message, texts)
                : changes.edit(caller, file.environment(), draft.change, message, texts);
    }

    /** Releases the draft, or continues an earlier attempt with the same message. If there is neither, the current release stays. */
    CompletableFuture<?> release(Principal caller, Coordinate file, String why, boolean emergency) {
        String message = why.isEmpty() ? message(file) : why;
        return of(caller, file)
                .thenCompose(draft -> draft.change.isEmpty()
                        ? findAttempt(caller, file, draft.base, message)
                        : save(caller, file, draft, draft.text, message).thenApply(Optional::of))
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

package dev.attune.facades.apollo;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.http.CallerDeadline;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.DraftVersion;
import dev.attune.services.files.read.FileService;
import dev.attune.services.write.effect.CheckResult;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.record.Delivered;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The unreleased edits of namespaces. A caller has one change per file, from the first edit until the change is
 * released or rejected. A second change would have the same base release, so the release of the first would outdate it.
 * An edit of a submitted change therefore waits for its release, or else reopens it. Thread-safe. The methods block, so
 * call them on a worker thread.
 */
final class Drafts {
    // Apollo's client gives up after this time. It knows no open outcome, so a published release counts as a success.
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);
    private static final int ATTEMPTS_MAX = 64;
    private static final int ID_PART_LENGTH = 6;
    private static final int RELEASE_POLLS = 40;
    private static final int POLL_MILLIS = 50;
    private static final String MESSAGE_PREFIX = "Edited by Apollo's API: ";
    private static final Set<ChangeState> UNRELEASED =
            Set.of(ChangeState.DRAFT, ChangeState.REVIEW, ChangeState.APPROVED);

    private final FileService files;
    private final PublishService publisher;
    private final ChangeService changes;
    private final Runnable pause;

    Drafts(FileService files, PublishService publisher, ChangeService changes) {
        this(files, publisher, changes, () -> Futures.sleep(POLL_MILLIS));
    }

    Drafts(FileService files, PublishService publisher, ChangeService changes, Runnable pause) {
        this.pause = pause;
        this.files = files;
        this.publisher = publisher;
        this.changes = changes;
    }

    /**
     * The content that a file's next release would have.
     *
     * @param version has no change if nothing waits to be released
     * @param base the release that the draft is based on; 0 for none
     */
    record Draft(DraftVersion version, long base, Bytes text) {}

    /** The drafts of one caller in an environment, and the ids of all of that caller's changes. */
    record OwnChanges(List<Change> drafts, Set<String> ids) {}

    private static String message(Coordinate file) {
        return MESSAGE_PREFIX + file;
    }

    /** Returns the changes that hold the caller's drafts. This reads all changes of the environment. */
    OwnChanges listOpen(Principal caller, String environment) {
        Set<String> ids = new HashSet<>();
        List<Change> drafts = changes.find(caller, environment, each -> {
            if (!each.author().equals(caller.name())) return false;
            ids.add(each.id());
            return holdsDraft(environment, each);
        });
        return new OwnChanges(drafts, ids);
    }

    /** A release replaces the message, so the id identifies the change. Drafts of earlier versions of Attune have random ids. */
    private static boolean holdsDraft(String environment, Change change) {
        if (change.edits().size() != 1
                || change.state() == ChangeState.RELEASED
                || change.state() == ChangeState.REJECTED) return false;
        if (ChangeFlow.wasReturnedByRollout(change)) return false;
        Coordinate file = change.file(environment, change.edits().get(0));
        return change.id().endsWith(deriveIdSuffix(change.author(), file))
                || (change.state() == ChangeState.DRAFT && change.message().equals(message(file)));
    }

    /** Returns what the caller would release. */
    Draft of(Principal caller, Coordinate file) {
        return of(caller, file, listOpen(caller, file.environment()));
    }

    /** Returns what the caller would release, given the result of {@link #listOpen}. */
    Draft of(Principal caller, Coordinate file, OwnChanges open) {
        DraftVersion absent = new DraftVersion(deriveId(caller, file, open.ids), null, List.of());
        Change change = open.drafts.stream()
                .filter(each ->
                        each.file(file.environment(), each.edits().get(0)).equals(file))
                .max(Comparator.comparingLong(Change::createdMillis))
                .orElse(null);
        if (change != null && change.state() == ChangeState.DRAFT) return readDraft(caller, file, change);
        Released current = released(caller, file);
        return change != null && change.edits().get(0).base() == current.base
                ? readDraft(caller, file, change)
                : new Draft(absent, current.base, current.text);
    }

    private Draft readDraft(Principal caller, Coordinate file, Change change) {
        List<Bytes> texts = changes.texts(caller, file.environment(), change.id());
        return new Draft(
                new DraftVersion(change.id(), change, texts),
                change.edits().get(0).base(),
                texts.get(0));
    }

    /** Concurrent requests derive the same id on every node, so only one of them can create the draft. */
    private static String deriveId(Principal caller, Coordinate file, Set<String> taken) {
        String suffix = deriveIdSuffix(caller.name(), file);
        for (int i = 0; ; i++) {
            String id = hash(i + " " + file + " " + caller.name()) + suffix;
            if (!taken.contains(id)) return id;
        }
    }

    private static String deriveIdSuffix(String author, Coordinate file) {
        return hash(file + " " + author);
    }

    private static String hash(String text) {
        return Digests.sha256(Bytes.utf8(text)).substring(0, ID_PART_LENGTH);
    }

    /** The number and the text of the current release; 0 and empty if there is none. */
    record Released(long base, Bytes text) {}

    Released released(Principal caller, Coordinate file) {
        try {
            Release current = files.read(caller, file, ReadLevel.LINEARIZABLE).release();
            return new Released(current.number(), current.text());
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return new Released(0, Bytes.EMPTY);
            throw e;
        }
    }

    /** Applies an edit to the draft. */
    Change edit(Principal caller, Coordinate file, UnaryOperator<Bytes> edit) {
        caller.require(file, Verb.EDIT);
        Draft read = of(caller, file);
        return update(caller, file, read, 1, draft -> {
            Bytes text = edit.apply(draft.text);
            Change change = draft.version.change();
            if (change == null) return save(caller, file, draft, text, message(file));
            // A script that repeats its edits before it retries the release must not lose the approvals.
            if (change.state() != ChangeState.DRAFT && text.equals(draft.text)) return change;
            return save(caller, file, draft, text, change.message());
        });
    }

    /** Runs a step that saves the draft, and repeats it if another request has saved the draft first. */
    private <T> T update(Principal caller, Coordinate file, Draft read, int attempt, Function<Draft, T> step) {
        try {
            return step.apply(read);
        } catch (RuntimeException failure) {
            if (!(Problems.unwrap(failure) instanceof AttuneException known)
                    || known.code() != ErrorCode.CONFLICT
                    || attempt == ATTEMPTS_MAX) throw failure;
            // In this order, a release of the draft itself between the two reads cannot make the draft seem outdated.
            long current = released(caller, file).base();
            Draft now = of(caller, file);
            if (!now.equals(read)) return update(caller, file, now, attempt + 1, step);
            if (now.version.change() == null) throw known;
            // Other requests can change the draft and restore it, so an equal draft need not be outdated.
            if (current == now.base) return update(caller, file, now, attempt + 1, step);
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    known.getMessage() + ". Your unreleased edits are in change " + now.version.id()
                            + " of "
                            + file.environment()
                            + ". Discard it with attune change reject, and repeat the edits.");
        }
    }

    private Change save(Principal caller, Coordinate file, Draft draft, Bytes text, String message) {
        ChangeEdit edit = new ChangeEdit(file.application(), file.cluster(), file.file(), false, draft.base);
        List<ChangeService.Text> texts = List.of(new ChangeService.Text(edit, text));
        DraftVersion version = reopenIfSubmitted(caller, file, draft, text);
        return changes.saveIfUnchanged(caller, file.environment(), version, message, texts);
    }

    /** Reopening discards the approvals, so the new text is validated first. */
    private DraftVersion reopenIfSubmitted(Principal caller, Coordinate file, Draft draft, Bytes text) {
        Change change = draft.version.change();
        if (change == null || change.state() == ChangeState.DRAFT) return draft.version;
        String environment = file.environment();
        requireNotScheduled(environment, change);
        requireIdle(caller, environment, change, change.state() == ChangeState.APPROVED ? RELEASE_POLLS : 0);
        CheckResult checked = publisher.check(caller, file, text, draft.base);
        if (checked.problem().isPresent()) throw checked.problem().get();
        Change reopened;
        try {
            reopened = changes.reopen(caller, environment, change.id());
        } catch (RuntimeException failure) {
            throw hasCode(failure, ErrorCode.FAILED_PRECONDITION) ? createConflict() : failure;
        }
        return new DraftVersion(change.id(), reopened, draft.version.texts());
    }

    private static void requireNotScheduled(String environment, Change change) {
        if (change.dueMillis() > 0 || change.state() == ChangeState.RELEASING)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Change " + change.id() + " of " + environment
                            + " is scheduled or is being rolled out. Try again after its release.");
    }

    /** Fails with {@code CONFLICT} as soon as the change is modified. Without this wait, a stream of edits could starve a release. */
    private void requireIdle(Principal caller, String environment, Change change, int polls) {
        for (int i = 0; i < polls; i++) {
            pause.run();
            if (!changes.get(caller, environment, change.id()).equals(change)) throw createConflict();
        }
    }

    private static AttuneException createConflict() {
        return new AttuneException(ErrorCode.CONFLICT, "The draft was modified concurrently. Try again.");
    }

    private static boolean hasCode(Throwable failure, ErrorCode code) {
        return Problems.unwrap(failure) instanceof AttuneException known && known.code() == code;
    }

    /** Releases the draft, or continues an earlier attempt with the same message. If there is neither, the current release stays. */
    void release(Principal caller, Coordinate file, String why, boolean emergency) {
        String message = why.isEmpty() ? message(file) : why;
        Draft read = of(caller, file);
        Optional<Change> found = update(caller, file, read, 1, draft -> prepareRelease(caller, file, draft, message));
        if (found.isPresent())
            CallerDeadline.ofHttp(CLIENT_TIMEOUT)
                    .run(() -> submitAndRelease(caller, file.environment(), found.get(), emergency, 1));
    }

    /** Returns the change to release, with this message. A new message never restarts a review. */
    private Optional<Change> prepareRelease(Principal caller, Coordinate file, Draft draft, String message) {
        Change change = draft.version.change();
        if (change == null) return findAttempt(caller, file, draft.base, message);
        requireNotScheduled(file.environment(), change);
        if (change.state() != ChangeState.DRAFT && change.message().equals(message)) return Optional.of(change);
        if (change.state() == ChangeState.REVIEW || !change.approvers().isEmpty())
            throw refuseOtherMessage(file, change);
        return Optional.of(save(caller, file, draft, draft.text, message));
    }

    /** Finds the change of a refused release by its message, if its id is random. A change with another message may be unrelated. */
    private Optional<Change> findAttempt(Principal caller, Coordinate file, long base, String message) {
        ChangeEdit edit = new ChangeEdit(file.application(), file.cluster(), file.file(), false, base);
        Predicate<Change> same = each -> UNRELEASED.contains(each.state())
                && each.dueMillis() == 0
                && each.author().equals(caller.name())
                && each.edits().equals(List.of(edit))
                && !holdsDraft(file.environment(), each)
                && !ChangeFlow.wasReturnedByRollout(each);
        List<Change> pending = changes.find(caller, file.environment(), same);
        Optional<Change> attempt =
                pending.stream().filter(each -> each.message().equals(message)).findFirst();
        if (attempt.isPresent() || pending.isEmpty()) return attempt;
        throw refuseOtherMessage(file, pending.get(0));
    }

    private static AttuneException refuseOtherMessage(Coordinate file, Change pending) {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Nothing was released. Your edits are in change " + pending.id() + " of " + file.environment()
                        + ". Release that change, or repeat the earlier request with the same title and comment.");
    }

    /** Advances a change until it is released. Other requests may edit, reopen, submit or release it between the steps. */
    private Change submitAndRelease(
            Principal caller, String environment, Change change, boolean emergency, int attempt) {
        if (change.state() == ChangeState.RELEASED) return change;
        if (change.state() == ChangeState.RELEASING)
            throw new AttuneException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "Change " + change.id() + " of " + environment + " is being rolled out, and can still fail.");
        if (change.state() == ChangeState.REVIEW)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Somebody has to approve change " + change.id() + " of " + environment + " first."
                            + (emergency ? " isEmergencyPublish does not bypass approvals." : ""));
        if (attempt > ATTEMPTS_MAX) throw createConflict();
        boolean submits = change.state() == ChangeState.DRAFT;
        try {
            if (!submits) {
                Delivered<Change> released = changes.release(caller, environment, change.id());
                released.status().await(CLIENT_TIMEOUT.toMillis());
                return released.result();
            }
            changes.submit(caller, environment, change.id());
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.CONFLICT && e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            // Only a concurrent edit of the change is a reason to try again.
            Change now = changes.get(caller, environment, change.id());
            if (!submits && (now.equals(change) || wasRefused(now))) throw e;
        }
        return submitAndRelease(
                caller, environment, changes.get(caller, environment, change.id()), emergency, attempt + 1);
    }

    /** The note of an approved change says why its release failed. */
    private static boolean wasRefused(Change change) {
        return change.state() == ChangeState.APPROVED && !change.note().isEmpty();
    }
}

package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.SourceChange;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.config.change.CommitAuthors;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.holders.UnknownAuthors;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.record.Delivered;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates the changes of a source and tracks them, so that a repeated run finds a waiting change. Thread-safe; blocks. */
final class SourceChanges {

    private final KeyspaceClient store;
    private final ChangeService changes;

    SourceChanges(KeyspaceClient store, ChangeService changes) {
        this.store = store;
        this.changes = changes;
    }

    /** The state of a change, and the key that tracks it. Omits the edits, which can be large. */
    record Tracked(Bytes key, String id, ChangeState state) {}

    /** Finds or creates the change of these files, and takes it as far as its approvals allow. They cover the requested rollout and the intent. */
    Delivered<SourceChange> submit(
            Principal caller,
            SourceRef source,
            SourceChangeRequest request,
            List<PreparedFile> files,
            boolean reviewed,
            boolean intended) {
        StartRolloutRequest rollout = reviewed ? request.rollout() : null;
        String message = reviewed ? UnknownAuthors.addWarning(store, request.message()) : request.message();
        Bytes edits = Records.write(files.stream().map(PreparedFile::toEdit).toList());
        String digest = Digests.sha256(rollout == null ? edits : edits.concat(Records.write(rollout)));
        String prefix = digest + (intended ? "-intended/" : "/");
        // The run that releases an approved change need not repeat its intent.
        List<Tracked> tracked = list(caller, source, reviewed && !intended ? digest : prefix);
        ChangeRequest header = new ChangeRequest(message, null, rollout, null, null, intended);
        List<Optional<Change>> matches = tracked.stream()
                .map(each -> {
                    Optional<Change> found = read(source, each.id, ReadLevel.STALE);
                    return found.isEmpty() ? found : match(source, found.get(), files, request.retry());
                })
                .toList();
        Change newest = matches.stream()
                .flatMap(Optional::stream)
                .filter(each -> !(reviewed && wasApprovedWithoutReview(each)))
                .max(Comparator.comparingLong(Change::createdMillis))
                .orElseGet(() -> create(caller, source, prefix, header, files, listAuthors(request)));
        Change change = newest.state() == ChangeState.DRAFT
                ? changes.submitForRelease(caller, source.environment(), newest.id())
                : newest;
        // The note of an approved change says why an earlier release of it failed.
        boolean releasable = change.state() == ChangeState.APPROVED
                && change.dueMillis() == 0
                && (request.retry() || change.note().isEmpty())
                && allows(caller, Verb.RELEASE, source, change);
        // Settings alone give a rollout nothing to deliver.
        boolean atOnce = request.release() || files.stream().noneMatch(PreparedFile::needsRelease);
        if (!releasable || !atOnce) return Delivered.atOnce(describe(change, releasable));
        return changes.release(caller, source.environment(), change.id()).map(released -> describe(released, false));
    }

    /** Once approvals are required, such a change can be neither released nor approved. */
    private static boolean wasApprovedWithoutReview(Change change) {
        return change.state() == ChangeState.APPROVED && change.approvers().isEmpty() && change.dueMillis() == 0;
    }

    private static List<String> listAuthors(SourceChangeRequest request) {
        List<String> authors = ApiValues.orEmpty(request.authors());
        if (authors.size() > CommitAuthors.AUTHORS_MAX
                || authors.stream().anyMatch(each -> each.length() > CommitAuthors.LENGTH_MAX))
            throw FileRequests.invalid("authors: too many or too long (expected: <= " + CommitAuthors.AUTHORS_MAX
                    + ", each with <= " + CommitAuthors.LENGTH_MAX + " characters)");
        return authors.stream()
                .flatMap(each -> CommitAuthors.listNames(each).stream())
                .distinct()
                .toList();
    }

    /** Reviewers must see what the diff does not show. */
    private String addWarnings(String message, List<PreparedFile> files) {
        String warnings = Stream.concat(
                        files.stream()
                                .flatMap(each -> each.listWarnings().stream()
                                        .map(warning -> warning.about(
                                                        each.desired().path())
                                                .message())),
                        files.stream().flatMap(each -> ManualEdits.describeOverwritten(store, each).stream()))
                .collect(Collectors.joining("\n"));
        return warnings.isEmpty()
                ? message
                : message + "\n\n" + Excerpts.truncate(warnings, Release.MESSAGE_LENGTH_MAX / 4);
    }

    private static SourceChange describe(Change change, boolean releasable) {
        return new SourceChange(change.id(), change.state().name(), change.note(), releasable);
    }

    private Optional<Change> match(SourceRef source, Change change, List<PreparedFile> files, boolean retry) {
        boolean counts = change.state().isOpen() || (change.state() == ChangeState.REJECTED && !retry);
        if (!counts
                || !change.edits()
                        .equals(files.stream().map(PreparedFile::toEdit).toList())) return Optional.empty();
        List<Bytes> keys = IntStream.range(0, files.size())
                .mapToObj(i -> Change.textKey(source.environment(), change.id(), i))
                .toList();
        List<KeyValue> texts = store.keys(keys, ReadLevel.LINEARIZABLE);
        for (int i = 0; i < files.size(); i++) {
            KeyValue text = texts.get(i);
            PreparedFile file = files.get(i);
            if (text == null
                    || !file.secrets().reuse(file.content(), text.value()).equals(text.value()))
                return Optional.empty();
        }
        return Optional.of(change);
    }

    private Change create(
            Principal caller,
            SourceRef source,
            String prefix,
            ChangeRequest header,
            List<PreparedFile> files,
            List<String> authors) {
        List<ChangeService.Text> texts = files.stream()
                .map(each -> new ChangeService.Text(
                        each.toEdit(), each.content(), each.secrets().supplied()))
                .toList();
        // Checked first, so that a refusal leaves no draft behind.
        ListLimit.requireRoom(store, planOwnership(caller, source, files, ""));
        Change change = changes.createWithCoauthors(
                caller,
                source.environment(),
                new ChangeRequest(
                        addWarnings(ApiValues.orEmpty(header.message()), files),
                        null,
                        header.rollout(),
                        null,
                        null,
                        header.intended()),
                texts,
                authors);
        List<Operation> records = planOwnership(caller, source, files, change.id());
        records.add(Operation.Put.of(source.changeKey(prefix + change.id()), Bytes.utf8(change.id())));
        store.run(new Operation.Txn(List.of(), records, List.of()));
        return change;
    }

    private static List<Operation> planOwnership(
            Principal caller, SourceRef source, List<PreparedFile> files, String change) {
        List<Operation> records = new ArrayList<>();
        files.forEach(each -> each.planOwnership(source, caller, change).ifPresent(records::add));
        return records;
    }

    /** Returns the tracked changes that the caller may edit. */
    List<Tracked> list(Principal caller, SourceRef source, String prefix) {
        Operation.Range keys =
                Operation.Range.of(KeyRange.prefix(source.changeKey(prefix))).withView(Operation.View.KEYS_ONLY);
        KeyspaceClient.Found found = store.found(keys, ReadLevel.LINEARIZABLE);
        List<Optional<Tracked>> all = found.keyValues().stream()
                .map(each -> {
                    String path = each.key().toUtf8();
                    return read(source, path.substring(path.lastIndexOf('/') + 1), ReadLevel.atLeast(found.revision()))
                            .filter(change -> allows(caller, Verb.EDIT, source, change))
                            .map(change -> new Tracked(each.key(), change.id(), change.state()));
                })
                .toList();
        return all.stream().flatMap(Optional::stream).toList();
    }

    private Optional<Change> read(SourceRef source, String id, ReadLevel level) {
        return store.one(Change.key(source.environment(), id), level).map(stored -> Change.decode(stored.value()));
    }

    /** Withdraws those of the changes that are open, and returns their IDs. */
    List<String> withdraw(Principal caller, SourceRef source, List<Tracked> obsolete) {
        List<Tracked> open =
                obsolete.stream().filter(each -> each.state().isOpen()).toList();
        return open.stream()
                .map(each -> changes.withdraw(
                                caller,
                                source.environment(),
                                each.id(),
                                "superseded by a later state of source " + source.name())
                        .id())
                .toList();
    }

    private static boolean allows(Principal caller, Verb verb, SourceRef source, Change change) {
        return change.edits().stream()
                .allMatch(each -> caller.rights().allows(verb, change.file(source.environment(), each)));
    }
}

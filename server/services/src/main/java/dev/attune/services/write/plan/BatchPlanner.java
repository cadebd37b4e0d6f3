package dev.attune.services.write.plan;

import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.http.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.LiveDocuments;
import dev.attune.services.files.checks.ServedFormat;
import dev.attune.services.files.imports.Importers;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.FileTuning;
import dev.attune.services.files.tuned.ManualValue;
import dev.attune.services.files.tuned.TuningEffect;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.edits.ReusedNames;
import dev.attune.services.write.edits.SecretOptions;
import dev.attune.services.write.undo.Restoration;
import dev.attune.store.StagedTxn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Plans one batch in three steps: it computes the next content of each file, validates each file after the files that it imports, and checks the
 * schemas that span several files. It only reads. Not thread-safe.
 */
public final class BatchPlanner {
    // The stored state, the conditions and the operations of one file, without its content.
    private static final long FILE_BYTES = 4 << 10;
    private static final int FAILURE_LENGTH_MAX = 2_000;

    private final Batch batch;
    private final ContentParser parser;
    private final DeclaredValues declared;
    private final EditValidator validator;

    private final Map<Coordinate, ResolvedEdit> edits = new LinkedHashMap<>();
    private final PendingFiles pending = new PendingFiles(new HashMap<>());
    private final Map<Coordinate, Plan.PlannedEdit> planned = new HashMap<>();
    private final Map<Coordinate, AttuneException> failures = new HashMap<>();
    private final Set<Coordinate> visited = new HashSet<>();
    private long contentBytes;
    private long referenceBytes;

    public BatchPlanner(Batch batch, ContentParser parser, DeclaredValues declared, EditValidator validator) {
        this.batch = batch;
        this.parser = parser;
        this.declared = declared;
        this.validator = validator;
    }

    /** @param replaced the rollouts that the batch ends, whose locks do not count */
    public Plan plan(StoreView view, FileSnapshot.SettingsCache cache, Set<Long> replaced) {
        RequestMemory.announce(batch.edits().size() * FILE_BYTES);
        ReusedNames names = new ReusedNames(view, batch.metadata().timeMillis());
        for (FileEdit each : batch.edits())
            add(each, names.prepare(each, unlock(each, FileSnapshot.read(view, cache, each.file()), replaced)));
        validateAll(new Importers(view, pending.contents()));

        List<Plan.PlannedEdit> valid = new ArrayList<>();
        Map<Coordinate, AttuneException> invalid = new LinkedHashMap<>();
        for (Coordinate file : edits.keySet()) {
            if (planned.containsKey(file)) valid.add(planned.get(file));
            else invalid.put(file, failures.get(file));
        }
        return new Plan(
                batch,
                valid,
                invalid.isEmpty() ? validator.checkTogether(List.copyOf(edits.values())) : List.of(),
                invalid,
                Set.of(),
                replaced);
    }

    /** Returns the new contents of the batch, which imports and references mean. Call it after {@link #plan}. */
    public PendingFiles pending() {
        return pending;
    }

    /** An edit that builds on the current content must not keep the values of a write that is reported as rolled back, unless its author has named that base. */
    private static FileSnapshot unlock(FileEdit edit, FileSnapshot stored, Set<Long> replaced) {
        if (replaced.isEmpty() || stored.pointer().isEmpty()) return stored;
        boolean builds = edit instanceof FileEdit.EditKeys
                || edit instanceof FileEdit.OfCanary
                || edit instanceof FileEdit.Reencrypt
                || edit.isUndo();
        return stored.withoutLocks(replaced, builds && edit.base() == ReleaseMetadata.ANY_BASE);
    }

    private void add(FileEdit edit, FileSnapshot stored) {
        ResolvedEdit resolved;
        try {
            if (edit.isUndo() || batch.clearance() == Clearance.UNDO) Restoration.requireUnchanged(stored, edit.base());
            if (!batch.single()) FilePlanner.requireBase(edit.base(), stored.current());
            resolved = markManualValues(declareValues(resolve(edit, stored)));
        } catch (AttuneException e) {
            throw batch.describe(edit.file(), e);
        }
        edits.put(edit.file(), resolved);
        if (edit instanceof FileEdit.OfCanary) return;
        Bytes content = Objects.requireNonNullElse(resolved.bytes(), Bytes.EMPTY);
        // A short key edit yields the whole content of its file.
        contentBytes += content.size();
        StagedTxn.requireSize(contentBytes);
        pending.contents().put(edit.file(), content);
        if (edit instanceof FileEdit.PutEncrypted put && put.settings() != null)
            pending.addSettings(edit.file(), resolved.snapshot().settings());
    }

    /** Adds the effect of an edit on the tuned values. A deployment and a rollback have it already, because their contents depend on it. */
    private ResolvedEdit declareValues(ResolvedEdit resolved) {
        FileEdit edit = resolved.edit();
        FileSnapshot snapshot = resolved.snapshot();
        if (edit instanceof FileEdit.ReleaseCanary canary) {
            GrayRule rule = FilePlanner.rule(edit.file(), snapshot.present(), canary.ruleName());
            return resolved.withTuning(declared.of(snapshot)
                    .declare(
                            snapshot.readRelease(rule.release()).release().text(),
                            snapshot.readLayers(snapshot.present()).findKeys(rule),
                            KeySet.NONE));
        }
        NextContent content = resolved.newContent().orElse(null);
        return content == null || deploys(edit)
                ? resolved
                : resolved.withTuning(planTuning(edit, snapshot, content.bytes()));
    }

    private TuningEffect planTuning(FileEdit edit, FileSnapshot snapshot, Bytes content) {
        FileTuning tuning = declared.of(snapshot);
        if (batch.metadata().kind() == ReleaseKind.TUNING) return tuning.tune(content);
        if (!edit.changesValuesForAll()) return tuning.leave(content);
        if (!(edit instanceof FileEdit.PutEncrypted put)) return tuning.declare(content, edit.namedKeys(), KeySet.NONE);
        return Optional.ofNullable(put.reversal())
                .flatMap(reversal -> Restoration.planReviewed(snapshot, reversal, content, tuning))
                .orElseGet(() -> tuning.declare(content, KeySet.NONE, KeySet.ofNames(put.declares())));
    }

    /** An author who names the base release has seen the tuned values. The base of a rule in a change request is only for its review. */
    private boolean deploys(FileEdit edit) {
        if (edit instanceof FileEdit.PutCanary) return edit.base() == ReleaseMetadata.ANY_BASE || !batch.single();
        return edit instanceof FileEdit.Put && edit.base() == ReleaseMetadata.ANY_BASE;
    }

    /** An author who names a key, edits a release or acts in an emergency overrides the tuning. Any other file only declares values. */
    private ResolvedEdit markManualValues(ResolvedEdit resolved) {
        FileEdit edit = resolved.edit();
        boolean manual = edit instanceof FileEdit.EditKeys
                || (edit instanceof FileEdit.Put && batch.single() && edit.base() > 0)
                || batch.metadata().has(Exemption.EMERGENCY);
        NextContent content = resolved.newContent().orElse(null);
        if (!manual
                || content == null
                || edit instanceof FileEdit.OfCanary
                || batch.metadata().kind() == ReleaseKind.TUNING) return resolved;
        TuningEffect tuning = resolved.tuning();
        for (FileTuning.Replacement each : declared.of(resolved.snapshot())
                .listReplaced(resolved.snapshot().current(), content::bytes, edit.namedKeys()))
            tuning = tuning.with(
                    new ManualValue(each.value(), batch.metadata().timeMillis()).store(edit.file(), each.key()));
        return resolved.withTuning(tuning);
    }

    /** Computes the content that an edit leads to. */
    public ResolvedEdit resolve(FileEdit edit, FileSnapshot stored) {
        Coordinate file = edit.file();
        if (edit instanceof FileEdit.EditKeys keys)
            return withContent(
                    edit, stored, parser.editKeys(stored, keys.keys(), SecretOptions.of(batch.metadata(), file)));
        if (edit instanceof FileEdit.Put put) return resolvePut(put, stored);
        if (edit instanceof FileEdit.Reencrypt again)
            return withContent(
                    edit, stored, again.credentials() ? parser.encryptCredentials(stored) : parser.reencrypt(stored));
        if (edit instanceof FileEdit.PutCanary put) {
            FileSnapshot snapshot = stored.withRequestedType(put.servedType());
            return resolveWholeFile(
                    edit, snapshot, parser.parse(snapshot, put.ruleName(), put.content(), batch.metadata()), false);
        }
        if (edit instanceof FileEdit.PutEncrypted put) {
            FileSnapshot snapshot = stored.withSettings(put.settings());
            return new ResolvedEdit(
                    edit,
                    snapshot,
                    new NextContent(file, snapshot.format(), put.content(), put.suppliedSecrets(), null));
        }
        if (edit instanceof FileEdit.RollBack back) {
            Restoration restored = Restoration.plan(stored, back.release(), back.intent(), declared.of(stored));
            Bytes text = parser.restore(stored, restored.content(), SecretOptions.of(batch.metadata(), file));
            return new ResolvedEdit(
                    edit,
                    stored,
                    new NextContent(file, stored.format(), text, Set.of(), null),
                    false,
                    restored.tuning(),
                    restored.content()
                            .withText(text)
                            .withTuned(restored.tuning().values()));
        }
        return new ResolvedEdit(edit, stored, null);
    }

    private ResolvedEdit resolvePut(FileEdit.Put put, FileSnapshot stored) {
        FileSnapshot snapshot =
                ServedFormat.adopt(stored.withFormat(put.format()).withRequestedType(put.servedType()), put.content());
        Document given = parser.parse(snapshot, null, put.content(), batch.metadata());
        return resolveWholeFile(put, snapshot, given, snapshot.format() != stored.format());
    }

    private ResolvedEdit resolveWholeFile(FileEdit edit, FileSnapshot snapshot, Document given, boolean storesFormat) {
        TuningEffect tuning = deploys(edit)
                ? declared.of(snapshot).deploy(given.bytes(), edit.changesValuesForAll())
                : TuningEffect.NONE;
        NextContent content = tuning.merged() == null
                ? NextContent.of(edit.file(), given, batch.single())
                : new NextContent(edit.file(), given.format(), tuning.merged(), given.suppliedSecrets(), null);
        return new ResolvedEdit(edit, snapshot, content, storesFormat, tuning, null);
    }

    private ResolvedEdit withContent(FileEdit edit, FileSnapshot snapshot, Document content) {
        return new ResolvedEdit(edit, snapshot, NextContent.of(edit.file(), content, batch.single()));
    }

    /** Repeats while that helps, because files that refer to each other may succeed only in a later round. */
    private void validateAll(Importers importers) {
        int before;
        do {
            before = planned.size();
            failures.clear();
            Deque<Coordinate> queue = new ArrayDeque<>(edits.keySet());
            while (!queue.isEmpty()) validate(queue.remove(), queue, importers);
        } while (!failures.isEmpty() && planned.size() > before);
    }

    /** Validates a file, or queues it again after the files of the batch that it turned out to need. */
    private void validate(Coordinate file, Deque<Coordinate> queue, Importers importers) {
        if (planned.containsKey(file) || failures.containsKey(file)) return;
        visited.add(file);
        ResolvedEdit edit = Objects.requireNonNull(edits.get(file));
        Plan.PlannedEdit valid = null;
        try {
            valid = validator.validate(edit, batch, pending, importers);
        } catch (AttuneException e) {
            failures.put(file, shorten(batch.describe(file, e)));
        }
        List<Coordinate> needed = new ArrayList<>(pending.takeMissed());
        needed.removeIf(visited::contains);
        if (!needed.isEmpty()) {
            failures.remove(file);
            queue.push(file);
            needed.forEach(queue::push);
        } else if (valid != null) {
            accept(valid);
        }
    }

    private void accept(Plan.PlannedEdit valid) {
        ResolvedEdit edit = valid.resolved();
        // Each release also stores the values that it refers to.
        for (String value : valid.bindings().values().values()) referenceBytes += value.length();
        StagedTxn.requireSize(referenceBytes);
        planned.put(edit.file(), valid);
        edit.newContent().map(NextContent::parsed).ifPresent(parsed -> LiveDocuments.offer(edit.file(), parsed));
        edit.newContent()
                .filter(content -> content.format().hasKeys() && !(edit.edit() instanceof FileEdit.OfCanary))
                .ifPresent(content -> pending.addLayer(
                        edit.file(), () -> ReferenceBinder.layer(edit.file(), content.parse(), valid.bindings())));
    }

    /** Keeps the first failure whole. Thousands of others must not fill the heap. */
    private AttuneException shorten(AttuneException failure) {
        String message = String.valueOf(failure.getMessage());
        return failures.isEmpty() || message.length() <= FAILURE_LENGTH_MAX
                ? failure
                : new AttuneException(failure.code(), Excerpts.truncate(message, FAILURE_LENGTH_MAX));
    }
}

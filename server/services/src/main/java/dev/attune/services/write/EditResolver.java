package dev.attune.services.write;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.ParsedContents;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.edits.SecretOptions;
import dev.attune.services.write.plan.EditRebaser;
import dev.attune.services.write.plan.ResolvedEdit;
import dev.attune.services.write.plan.ReviewedCanaries;
import dev.attune.services.write.undo.RemainingMoves;
import java.util.List;
import java.util.Objects;

/** Computes the contents of edits that are stored or shown before their write, as in a change or the plan of a rollback. Thread-safe; blocks. */
public final class EditResolver {
    private final BatchAdmitter admitter;
    private final Transactions transactions;

    public EditResolver(WritePipeline pipeline) {
        this.admitter = pipeline.admitter;
        this.transactions = new Transactions(admitter.store);
    }

    /** Encrypts the secrets of a content that is stored before it is released, as in a change. A failure names the file. */
    public Document encryptSecrets(
            Coordinate file, Format format, Bytes content, SecretOptions options, ReadLevel level) {
        try {
            Document encrypted = transactions.read(
                    level,
                    view -> admitter.parser.parse(admitter.read(view, file).withFormat(format), content, options));
            ParsedContents.offer(encrypted);
            return encrypted;
        } catch (AttuneException e) {
            throw new AttuneException(e.code(), file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the current content of a file with its evident credentials encrypted. */
    public Bytes encryptCredentials(Coordinate file) {
        return transactions.run(view ->
                admitter.parser.encryptCredentials(admitter.read(view, file)).bytes());
    }

    /** Encrypts the plaintext that a promotion brings for the secret keys of its target. */
    public Document encryptPromoted(Coordinate file, Format format, Bytes content, SecretOptions options) {
        Document encrypted = transactions.read(
                ReadLevel.STALE,
                view -> admitter.parser.parseMerged(admitter.read(view, file).withFormat(format), content, options));
        ParsedContents.offer(encrypted);
        return encrypted;
    }

    /**
     * Returns the edits of a change, each merged with the releases that its file has had since. An edit that overlaps with them is returned as it
     * is, so that its plan fails with {@code CONFLICT}.
     */
    public List<FileEdit> rebase(List<FileEdit> edits) {
        return transactions.run(view -> edits.stream()
                .map(each -> EditRebaser.rebase(admitter.read(view, each.file()), each)
                        .orElse(each))
                .toList());
    }

    /** Returns the files of the edits that {@link #rebase} cannot merge, and of those whose canary rule is outdated. */
    public List<Coordinate> findConflicts(List<FileEdit> edits) {
        return transactions.run(view -> edits.stream()
                .filter(each -> conflicts(admitter.read(view, each.file()), each))
                .map(FileEdit::file)
                .toList());
    }

    private boolean conflicts(FileSnapshot snapshot, FileEdit edit) {
        return EditRebaser.rebase(snapshot, edit).isEmpty()
                || ReviewedCanaries.isOutdated(snapshot, edit)
                || (edit instanceof FileEdit.ReleaseCanary canary
                        && admitter.validator.undoesWrite(snapshot, canary.ruleName()));
    }

    /** Returns the files of a released write that its undo must change. */
    public List<FileMove> selectRemaining(List<FileMove> write) {
        return transactions.run(
                view -> new RemainingMoves(view, admitter.settingsCache, admitter.declared).select(write));
    }

    /** Returns the content that an edit leads to, with the tuned values that it keeps; empty for a deletion. */
    public Bytes resolveContent(StoreView view, FileEdit edit, ReleaseMetadata metadata) {

        return Objects.requireNonNullElse(
                resolve(admitter.read(view, edit.file()), edit, metadata).bytes(), Bytes.EMPTY);
    }

    /** Returns the declared values that a rollback changes below a value that stays. */
    public List<KeyDiff.Entry> listRedeclared(FileSnapshot snapshot, FileEdit edit, ReleaseMetadata metadata) {
        if (snapshot.current() == 0 || !admitter.declared.of(snapshot).wasEverTuned()) return List.of();
        StoredRelease restored = resolve(snapshot, edit, metadata).restored();
        return restored == null
                ? List.of()
                : snapshot.readRelease(snapshot.current())
                        .describeRedeclared(restored, edit.file().file(), NodeLimits.parsing());
    }

    private ResolvedEdit resolve(FileSnapshot snapshot, FileEdit edit, ReleaseMetadata metadata) {
        return admitter.createPlanner(Batch.ofOne(edit, metadata, Clearance.FULL))
                .resolve(edit, snapshot);
    }
}

package dev.attune.services.write.plan;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import java.util.Optional;

/** Moves an edit that has waited onto the current release of its file, if the releases since its base changed other keys. */
public final class EditRebaser {
    private EditRebaser() {}

    public static boolean isOutdated(FileSnapshot snapshot, FileEdit edit) {
        return edit.base() != ReleaseMetadata.ANY_BASE && edit.base() != snapshot.current();
    }

    /** Returns the batch of an outdated plan with current bases; empty if it conflicts. Only a batch of one file can be outdated. */
    public static Optional<Batch> rebaseWaiting(Plan plan) {
        Batch batch = plan.batch();
        return rebase(plan.files().getFirst().snapshot(), batch.edits().getFirst())
                .map(edit -> Batch.ofOne(edit, batch.metadata(), batch.clearance()));
    }

    /** Returns an edit whose base is current, or empty if the edit conflicts with the current release. */
    public static Optional<FileEdit> rebase(FileSnapshot snapshot, FileEdit edit) {
        if (!isOutdated(snapshot, edit)) return Optional.of(edit);
        if (edit.base() == 0 || snapshot.current() == 0) return Optional.empty();
        try {
            long current = snapshot.current();
            return switch (edit) {
                case FileEdit.PutCanary put ->
                    merge(snapshot, put.base(), snapshot.format(), put.content())
                            .map(merged -> new FileEdit.PutCanary(
                                    put.file(), current, put.rule(), merged, put.servedType(), put.replaced()));
                case FileEdit.Put put ->
                    merge(snapshot, put.base(), snapshot.format(), put.content())
                            .map(merged ->
                                    new FileEdit.Put(put.file(), current, merged, put.format(), put.servedType()));
                case FileEdit.EditKeys keys
                when !wereChanged(keys.namedKeys(), snapshot, keys.base()) ->
                    Optional.of(new FileEdit.EditKeys(keys.file(), current, keys.keys()));
                case FileEdit.PutEncrypted put -> rebaseContent(snapshot, put);
                default -> Optional.empty();
            };
        } catch (AttuneException e) {
            // The base was purged, or the settings have changed too.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return Optional.empty();
        }
    }

    private static Optional<FileEdit> rebaseContent(FileSnapshot snapshot, FileEdit.PutEncrypted put) {
        if (!put.declares().isEmpty() && wereChanged(KeySet.ofNames(put.declares()), snapshot, put.base()))
            return Optional.empty();
        return merge(snapshot, put.base(), snapshot.withSettings(put.settings()).format(), put.content())
                .map(merged -> new FileEdit.PutEncrypted(
                        put.file(),
                        snapshot.current(),
                        merged,
                        put.settings(),
                        put.suppliedSecrets(),
                        put.reversal(),
                        put.declares()));
    }

    private static boolean wereChanged(KeySet keys, FileSnapshot snapshot, long base) {
        return keys.overlaps(snapshot.compare(snapshot.readRelease(base), snapshot.readRelease(snapshot.current())));
    }

    private static Optional<Bytes> merge(FileSnapshot snapshot, long base, Format format, Bytes content) {
        String name = snapshot.file().file();
        return KeyMerge.merge(
                snapshot.readRelease(base).parse(name, NodeLimits.parsing()),
                Document.stored(name, format, content, NodeLimits.parsing()),
                snapshot.readRelease(snapshot.current()).parse(name, NodeLimits.parsing()));
    }
}

package dev.attune.services.pipeline;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
import java.util.Optional;

/** Moves the content of a change onto the current release of its file, if the releases since its base changed other keys. */
final class EditRebaser {
    private EditRebaser() {}

    /** Returns an edit whose base is current, or empty if the edit conflicts with the current release. */
    static Optional<FileEdit> rebase(FileSnapshot snapshot, FileEdit edit) {
        if (edit.base() == ReleaseMetadata.ANY_BASE || edit.base() == snapshot.current()) return Optional.of(edit);
        if (edit.base() == 0 || snapshot.current() == 0) return Optional.empty();
        try {
            if (edit instanceof FileEdit.PutCanary put)
                return merge(snapshot, put.base(), snapshot.format(), put.content())
                        .map(merged -> new FileEdit.PutCanary(
                                put.file(), snapshot.current(), put.rule(), merged, put.servedType(), put.replaced()));
            return edit instanceof FileEdit.PutEncrypted put ? rebaseContent(snapshot, put) : Optional.empty();
        } catch (AttuneException e) {
            // The base was purged, or the settings have changed too.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return Optional.empty();
        }
    }

    private static Optional<FileEdit> rebaseContent(FileSnapshot snapshot, FileEdit.PutEncrypted put) {
        if (!put.declares().isEmpty()
                && KeySet.ofNames(put.declares())
                        .overlaps(snapshot.compare(
                                snapshot.readRelease(put.base()), snapshot.readRelease(snapshot.current()))))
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

    private static Optional<Bytes> merge(FileSnapshot snapshot, long base, Format format, Bytes content) {
        String name = snapshot.file().file();
        return KeyMerge.merge(
                snapshot.readRelease(base).parse(name, NodeLimits.parsing()),
                Document.stored(name, format, content, NodeLimits.parsing()),
                snapshot.readRelease(snapshot.current()).parse(name, NodeLimits.parsing()));
    }
}

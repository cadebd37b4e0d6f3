package dev.attune.services.pipeline;

import dev.attune.config.edit.KeyMerge;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.release.Promotion;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Moves the content of a change onto the current release of its file, if the releases since its base changed other keys. */
final class EditRebaser {
    private EditRebaser() {}

    /** The undo of a rollout returns to the copy of its earlier release, which has the writes that were merged into the rollout. */
    private static Optional<FileEdit> rebaseUndo(FileSnapshot snapshot, FileEdit.RollBack back) {
        return snapshot.view()
                .get(Promotion.key(back.file(), snapshot.current()))
                .map(stored -> Promotion.decode(stored.value()).replaced())
                .filter(former -> {
                    List<Document> all = Stream.of(back.release(), back.base(), former, snapshot.current())
                            .flatMap(each -> VersionMerger.parse(snapshot, each).stream())
                            .toList();
                    return all.size() == 4 && KeyMerge.isSameEdit(all.get(0), all.get(1), all.get(2), all.get(3));
                })
                .map(former -> new FileEdit.RollBack(back.file(), snapshot.current(), former));
    }

    /** Returns an edit whose base is current, or empty if the edit conflicts with the current release. */
    static Optional<FileEdit> rebase(FileSnapshot snapshot, FileEdit edit) {
        if (edit.base() == ReleaseMetadata.ANY_BASE || edit.base() == snapshot.current()) return Optional.of(edit);
        if (edit instanceof FileEdit.RollBack back) return rebaseUndo(snapshot, back);
        if (!(edit instanceof FileEdit.PutEncrypted put) || edit.base() == 0 || snapshot.current() == 0)
            return Optional.empty();
        String name = edit.file().file();
        try {
            Format format = snapshot.withSettings(put.settings()).format();
            return KeyMerge.merge(
                            snapshot.readRelease(put.base()).parse(name, NodeLimits.parsing()),
                            Document.stored(name, format, put.content(), NodeLimits.parsing()),
                            snapshot.readRelease(snapshot.current()).parse(name, NodeLimits.parsing()))
                    .map(merged -> new FileEdit.PutEncrypted(
                            put.file(), snapshot.current(), merged, put.settings(), put.suppliedSecrets()));
        } catch (AttuneException e) {
            // The base was purged, or the settings have changed too.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return Optional.empty();
        }
    }
}

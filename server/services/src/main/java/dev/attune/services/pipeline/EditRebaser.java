package dev.attune.services.pipeline;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.pipeline.FileEdit.ReleaseCanary.Reviewed;
import java.util.Optional;

/** Moves the content of a change onto the current release of its file, if the releases since its base changed other keys. */
final class EditRebaser {
    private EditRebaser() {}

    /** Returns an edit whose base is current, or empty if the edit conflicts with the current release. */
    static Optional<FileEdit> rebase(FileSnapshot snapshot, FileEdit edit) {
        try {
            if (edit instanceof FileEdit.ReleaseCanary release) return rebaseReview(snapshot, release);
            if (edit.base() == ReleaseMetadata.ANY_BASE || edit.base() == snapshot.current()) return Optional.of(edit);
            if (edit.base() == 0 || snapshot.current() == 0) return Optional.empty();
            if (edit instanceof FileEdit.PutCanary put)
                return merge(snapshot, put.base(), snapshot.format(), put.content())
                        .map(merged -> new FileEdit.PutCanary(
                                put.file(), snapshot.current(), put.rule(), merged, put.servedType()));
            return edit instanceof FileEdit.PutEncrypted put ? rebaseContent(snapshot, put) : Optional.empty();
        } catch (AttuneException e) {
            // The base was purged, the settings have changed too, or the rule is gone.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return Optional.empty();
        }
    }

    private static Optional<FileEdit> rebaseContent(FileSnapshot snapshot, FileEdit.PutEncrypted put) {
        if (!put.declares().isEmpty()
                && KeySet.ofNames(put.declares()).overlaps(findKeysWrittenSince(snapshot, put.base())))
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

    /** A rule gets the later writes of the keys that it does not override, so a review still covers it if nothing else has changed. */
    private static Optional<FileEdit> rebaseReview(FileSnapshot snapshot, FileEdit.ReleaseCanary edit) {
        Reviewed reviewed = edit.reviewed();
        if (reviewed == null) return Optional.of(edit);
        GrayRule rule = FilePlanner.rule(edit.file(), snapshot.present(), edit.ruleName());
        Document now = snapshot.parse(snapshot.readRelease(rule.release()));
        if (now.bytes().equals(reviewed.content())) return Optional.of(edit);
        if (reviewed.base() == snapshot.current()) return Optional.empty();

        KeySet changed = KeySet.between(parse(snapshot, now.format(), reviewed.content()), now);
        KeySet inherited = findKeysWrittenSince(snapshot, reviewed.base())
                .without(snapshot.readLayers(snapshot.present()).findKeys(rule));
        return inherited.isWholeFile() || !changed.without(inherited).isEmpty()
                ? Optional.empty()
                : Optional.of(new FileEdit.ReleaseCanary(
                        edit.file(), edit.ruleName(), edit.force(), new Reviewed(snapshot.current(), now.bytes())));
    }

    private static KeySet findKeysWrittenSince(FileSnapshot snapshot, long base) {
        return snapshot.compare(snapshot.readRelease(base), snapshot.readRelease(snapshot.current()));
    }

    private static Optional<Bytes> merge(FileSnapshot snapshot, long base, Format format, Bytes content) {
        String name = snapshot.file().file();
        return KeyMerge.merge(
                snapshot.readRelease(base).parse(name, NodeLimits.parsing()),
                parse(snapshot, format, content),
                snapshot.readRelease(snapshot.current()).parse(name, NodeLimits.parsing()));
    }

    private static Document parse(FileSnapshot snapshot, Format format, Bytes content) {
        return Document.stored(snapshot.file().file(), format, content, NodeLimits.parsing());
    }
}

package dev.attune.services.write.undo;

import dev.attune.config.format.Document;
import dev.attune.config.layers.InverseEdit;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.Reversal;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.tuned.FileTuning;
import dev.attune.services.files.tuned.TuningEffect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that a rollback gives a file.
 *
 * @param content the earlier release, with the current values that stay
 */
public record Restoration(StoredRelease content, TuningEffect tuning) {
    /** Fails with {@code CONFLICT} if an undo would overwrite a later write, and with {@code NOT_FOUND} if a release was pruned. Blocks. */
    public static Restoration plan(FileSnapshot snapshot, long release, RollbackIntent intent, FileTuning declared) {
        if (snapshot.pointer().isEmpty()) throw FilePlanner.notFound(snapshot.file());
        StoredRelease earlier = snapshot.readRelease(release);
        if (intent instanceof RollbackIntent.Undo undo && undo.release() > 0) {
            StoredRelease written = snapshot.readRelease(undo.release());
            return undo(snapshot, earlier, written, declared, undo.keepsLaterValues())
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.CONFLICT,
                            "Nothing was undone, because a later write has changed "
                                    + snapshot.compare(snapshot.readRelease(release), written) + " back already."));
        }
        if (intent instanceof RollbackIntent.ToTime time)
            earlier = KeptSecrets.apply(snapshot, earlier, time.keptSecrets());
        TuningEffect tuning = declared.rollBack(earlier);
        return new Restoration(tuning.merged() == null ? earlier : earlier.withText(tuning.merged()), tuning);
    }

    /** Returns the effect of a rollback whose content comes from a change request; empty if its release was pruned. */
    public static Optional<TuningEffect> planReviewed(
            FileSnapshot snapshot, Reversal reversal, Bytes content, FileTuning declared) {
        Optional<StoredRelease> undone = Optional.ofNullable(reversal.undone()).flatMap(snapshot::findRelease);
        return snapshot.findRelease(reversal.restored())
                .map(earlier -> declared.restore(
                        earlier,
                        content,
                        undone.map(each -> snapshot.compare(earlier, each)).orElse(KeySet.WHOLE_FILE)));
    }

    /** The content before the write is a layer over the current one, with the keys of the write. Empty if all of them are back. */
    static Optional<Restoration> undo(
            FileSnapshot snapshot,
            StoredRelease before,
            StoredRelease after,
            FileTuning declared,
            boolean keepsLaterValues) {
        if (snapshot.current() == 0) throw refuse("the file has been deleted since");
        StoredRelease current = snapshot.readRelease(snapshot.current());
        Document old = snapshot.parse(before);
        Document written = snapshot.parse(after);
        Document now = snapshot.parse(current);
        KeySet keys = KeySet.between(old, written).union(declared.compare(before, after));

        // Writes conflict in their declared values. A tuning step has none, and those of older releases are unknown.
        boolean byDeclared = declared.knowsDeclared(after) && after.release().kind() != ReleaseKind.TUNING;
        Document untuned = declared.parseDeclared(current);
        KeySet changed = keys.intersect(KeySet.between(byDeclared ? declared.parseDeclared(after) : written, untuned));
        if (!byDeclared && after.release().kind() != ReleaseKind.NORMAL)
            changed = changed.intersect(KeySet.between(written, now));
        KeySet unlike = KeySet.between(byDeclared ? declared.parseDeclared(before) : old, untuned);
        KeySet overwritten = changed.isWholeFile() && !unlike.isEmpty() ? changed : changed.intersect(unlike);
        KeySet disputed = keepsLaterValues && !changed.isWholeFile() ? KeySet.NONE : overwritten;
        // Only lists and texts are merged by lines, which cannot see a declared value below a tuned one.
        KeySet single = disputed.without(disputed.retainLists(old)).without(disputed.retainLists(written));
        if (!single.isEmpty()
                || disputed.overlaps(declared.compare(before, after).union(declared.compare(after, current))))
            throw refuse("a later write has changed " + disputed);
        KeySet remaining = keys.without(changed).union(disputed);
        if (remaining.isEmpty() && !keys.isEmpty()) return Optional.empty();

        if (RollbackHistory.hasSameValues(after, current))
            return Optional.of(new Restoration(before, declared.restore(before, old.bytes(), remaining)));
        // A preview plans the same undo several times.
        Document result = snapshot.view()
                .computeOnce(
                        List.of(
                                snapshot.file(),
                                before.release().number(),
                                after.release().number(),
                                snapshot.current(),
                                remaining,
                                disputed),
                        Document.class,
                        () -> new InverseEdit(old, written)
                                .applyTo(now, remaining, disputed)
                                .orElseThrow(() -> refuse(
                                        disputed.isEmpty()
                                                ? "the earlier values do not fit into the current file"
                                                : "a later write has changed " + disputed)));
        snapshot.retain(result);
        if (!disputed.isEmpty() && result.bytes().equals(now.bytes())) return Optional.empty();
        UndefinedPlaceholders.warn(snapshot, old, now, result);
        return Optional.of(new Restoration(
                before.withText(result.bytes()).withBindings(restoreReferences(before, after, current)),
                declared.restore(before, result.bytes(), remaining)));
    }

    /** A reference gets its earlier value only if the write changed it, or the current release lacks it. */
    private static Map<String, String> restoreReferences(
            StoredRelease before, StoredRelease after, StoredRelease current) {
        Map<String, String> values = new LinkedHashMap<>(current.bindings());
        before.bindings()
                .forEach((name, old) -> values.merge(
                        name, old, (now, same) -> now.equals(after.bindings().get(name)) ? old : now));
        return values;
    }

    /** Creating or deleting a file writes all its keys, so the undo of that has a base, and conflicts with any later write. */
    public static void requireUnchanged(FileSnapshot snapshot, long base) {
        if (base != ReleaseMetadata.ANY_BASE && base != snapshot.current())
            throw refuse("a later write has changed the file");
    }

    private static AttuneException refuse(String cause) {
        return new AttuneException(
                ErrorCode.CONFLICT,
                "Nothing was undone, because " + cause + ". Undo that write first, or set the values that you need.");
    }
}

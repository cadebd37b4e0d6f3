package dev.attune.services.undo;

import dev.attune.config.format.Document;
import dev.attune.config.layers.InverseEdit;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.files.FileSnapshot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The state that a rollback gives a file.
 *
 * @param content the earlier release, with the current values that stay
 */
public record Restoration(StoredRelease content, DeclaredValues.Tuning tuning) {
    /** Fails with {@code CONFLICT} if an undo would overwrite a later write, and with {@code NOT_FOUND} if a release was pruned. Blocks. */
    public static Restoration plan(
            FileSnapshot snapshot, long release, RollbackIntent intent, DeclaredValues declared) {
        if (snapshot.pointer().isEmpty()) throw FilePlanner.notFound(snapshot.file());
        StoredRelease earlier = snapshot.readRelease(release);
        if (intent instanceof RollbackIntent.Undo undo && undo.release() > 0) {
            StoredRelease written = snapshot.readRelease(undo.release());
            return undo(snapshot, earlier, written, declared)
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.CONFLICT,
                            "Nothing was rolled back, because a later write has changed "
                                    + snapshot.compare(snapshot.readRelease(release), written) + " back already."));
        }
        if (intent instanceof RollbackIntent.ToTime time)
            earlier = KeptSecrets.apply(snapshot, earlier, time.keptSecrets());
        DeclaredValues.Tuning tuning =
                declared.keepInRollback(snapshot, release, earlier.release().text());
        return new Restoration(tuning.merged() == null ? earlier : earlier.withText(tuning.merged()), tuning);
    }

    /** The content before the write is a layer over the current one, with the keys of the write. Empty if all of them are back. */
    static Optional<Restoration> undo(
            FileSnapshot snapshot, StoredRelease before, StoredRelease after, DeclaredValues declared) {
        if (snapshot.current() == 0) throw refuse("the file has been deleted since");
        StoredRelease current = snapshot.readRelease(snapshot.current());
        Document old = snapshot.parse(before);
        Document written = snapshot.parse(after);
        Document now = snapshot.parse(current);
        KeySet keys = KeySet.between(old, written);

        Document untuned = declared.removeTuning(snapshot, now);
        KeySet changed = keys.intersect(KeySet.between(written, untuned));
        // The value of a tuning step or a rollback may be a tuned one.
        if (after.release().kind() != ReleaseKind.NORMAL) changed = changed.intersect(KeySet.between(written, now));
        KeySet unlike = KeySet.between(old, untuned);
        KeySet disputed = changed.isWholeFile() && !unlike.isEmpty() ? changed : changed.intersect(unlike);
        KeySet remaining = keys.without(changed).union(disputed);
        if (remaining.isEmpty() && !keys.isEmpty()) return Optional.empty();

        DeclaredValues.Tuning tuning =
                declared.restore(snapshot, before.release().number(), old.bytes(), remaining);
        if (RollbackHistory.hasSameValues(after, current)) return Optional.of(new Restoration(before, tuning));
        Document result = new InverseEdit(old, written)
                .applyTo(now, remaining, disputed)
                .orElseThrow(() -> refuse(
                        disputed.isEmpty()
                                ? "the earlier values do not fit into the current file"
                                : "a later write has changed " + disputed));
        if (!disputed.isEmpty() && result.bytes().equals(now.bytes())) return Optional.empty();
        UndefinedPlaceholders.warn(snapshot, old, now, result);
        return Optional.of(new Restoration(
                before.withText(result.bytes()).withBindings(restoreReferences(before, after, current)), tuning));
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
                "Nothing was rolled back, because " + cause
                        + ". Undo that write first, or set the values that you need.");
    }
}

package dev.attune.services.undo;

import dev.attune.config.format.Document;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.files.FileSnapshot;
import java.util.LinkedHashMap;
import java.util.Map;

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
        if (intent instanceof RollbackIntent.Undo undo && undo.release() > 0)
            return undo(snapshot, earlier, snapshot.readRelease(undo.release()), declared);
        if (intent instanceof RollbackIntent.ToTime time)
            earlier = KeptSecrets.apply(snapshot, earlier, time.keptSecrets());
        DeclaredValues.Tuning tuning =
                declared.keepInRollback(snapshot, release, earlier.release().text());
        return new Restoration(tuning.merged() == null ? earlier : earlier.withText(tuning.merged()), tuning);
    }

    /** The content before the write is a layer over the current one, with the keys of the write. */
    private static Restoration undo(
            FileSnapshot snapshot, StoredRelease before, StoredRelease after, DeclaredValues declared) {
        if (snapshot.current() == 0) throw refuse("the file has been deleted since");
        StoredRelease current = snapshot.readRelease(snapshot.current());
        Document old = snapshot.parse(before);
        Document written = snapshot.parse(after);
        Document now = snapshot.parse(current);
        KeySet keys = KeySet.between(old, written);

        KeySet changed = keys.intersect(KeySet.between(written, declared.removeTuning(snapshot, now)));
        // The value of a tuning step or a rollback may be a tuned one.
        if (after.release().kind() != ReleaseKind.NORMAL) changed = changed.intersect(KeySet.between(written, now));
        if (!changed.isEmpty()) throw refuse("a later write has changed " + changed);

        DeclaredValues.Tuning tuning =
                declared.restore(snapshot, before.release().number(), old.bytes(), keys);
        if (RollbackHistory.hasSameValues(after, current)) return new Restoration(before, tuning);
        Bytes text = old.bytes().equals(written.bytes())
                ? now.bytes()
                : KeyMerge.combine(written, now, old, keys)
                        .orElseThrow(() -> refuse("the earlier values do not fit into the current file"))
                        .content()
                        .bytes();
        return new Restoration(before.withText(text).withBindings(restoreReferences(before, after, current)), tuning);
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

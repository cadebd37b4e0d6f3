package dev.attune.services.write.plan;

import dev.attune.config.change.CanaryEdit;
import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import java.util.Optional;

/** Compares a canary rule with what it was when a change of it was requested. Blocks. */
public final class ReviewedCanaries {
    private ReviewedCanaries() {}

    /** Returns whether an edit was requested for a rule that somebody has since changed, created or dropped. */
    public static boolean isOutdated(FileSnapshot snapshot, FileEdit edit) {
        if (!(edit instanceof FileEdit.OfCanary canary)) return false;
        GrayRule now = snapshot.findCanaryRule(canary.ruleName()).orElse(null);
        if (edit instanceof FileEdit.ReleaseCanary release && release.reviewed() != null)
            return now == null
                    || !hasValues(
                            snapshot,
                            now,
                            release.reviewed().base(),
                            release.reviewed().content());
        CanaryEdit.Replaced replaced = edit instanceof FileEdit.PutCanary put ? put.replaced() : null;
        return replaced != null && isOutdated(snapshot, canary.ruleName(), replaced);
    }

    /** Returns whether a rule differs from what it was. */
    public static boolean isOutdated(FileSnapshot snapshot, String name, CanaryEdit.Replaced replaced) {
        GrayRule now = snapshot.findCanaryRule(name).orElse(null);

        GrayRule then = replaced.rule();
        if (then == null || now == null) return then != null || now != null;
        return !now.audience().equals(then.audience())
                || snapshot.findRelease(then.release())
                        .filter(old -> hasValues(
                                snapshot, now, replaced.base(), old.release().text()))
                        .isEmpty();
    }

    /** Returns whether a rule still has a content, apart from the writes since the base, which it gets for the keys that it does not override. */
    private static boolean hasValues(FileSnapshot snapshot, GrayRule rule, long base, Bytes content) {
        StoredRelease stored = snapshot.readRelease(rule.release());
        if (stored.release().text().equals(content)) return true;
        Optional<StoredRelease> before = snapshot.findRelease(base);
        if (before.isEmpty() || base == snapshot.current()) return false;

        KeySet inherited = snapshot.compare(before.get(), snapshot.readRelease(snapshot.current()))
                .without(snapshot.readLayers(snapshot.present()).findKeys(rule));
        Document now = snapshot.parse(stored);
        Document then = Document.stored(snapshot.file().file(), now.format(), content, NodeLimits.parsing());
        return !inherited.isWholeFile()
                && KeySet.between(then, now).without(inherited).isEmpty();
    }
}

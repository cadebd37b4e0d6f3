package dev.attune.services.write.plan;

import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FileLayers;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TxnAttachments;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.FileTuning;

/**
 * Finds out whether a canary rule keeps the value of a later write from its instances. No instance may have had that value, so dropping the rule is
 * no way back. The release of a rule shows this until the rule is set again, and then an empty key does. Thread-safe; blocks.
 */
public record HiddenValues(DeclaredValues declared) {
    public boolean areBehind(FileSnapshot snapshot, GrayRule rule) {
        return hasMissedWrite(snapshot, rule)
                || snapshot.view().get(toKey(snapshot, rule.name())).isPresent();
    }

    /** Returns whether a write has given one of the rule's keys another value since the rule was last set. Tuning does not count. */
    public boolean hasMissedWrite(FileSnapshot snapshot, GrayRule rule) {
        StoredRelease own = snapshot.readRelease(rule.release());
        if (own.release().parent() == snapshot.current()) return false;
        StoredRelease parent = snapshot.findRelease(own.release().parent()).orElse(null);
        if (parent == null) return true;
        StoredRelease current = snapshot.readRelease(snapshot.current());
        FileTuning tuning = declared.of(snapshot);
        return KeySet.between(tuning.parseDeclared(parent), tuning.parseDeclared(current))
                .overlaps(tuning.findRedeclared(current, own));
    }

    /** Extends the transaction that sets a rule with these keys. It may take the place of another rule in front of a value. */
    TxnAttachments carryOver(FileSnapshot snapshot, String name, KeySet keys, TxnAttachments write) {
        FileLayers layers = snapshot.readLayers(snapshot.present());
        Bytes key = toKey(snapshot, name);
        if (snapshot.present().gray().stream()
                .anyMatch(each -> layers.findKeys(each).overlaps(keys) && areBehind(snapshot, each)))
            return write.with(Operation.Put.of(key, Bytes.EMPTY));
        boolean isLeftOver = snapshot.findCanaryRule(name).isEmpty()
                && snapshot.view().get(key).isPresent();
        return isLeftOver ? write.with(Operation.Delete.of(key)) : write;
    }

    private static Bytes toKey(FileSnapshot snapshot, String rule) {
        return SystemKeys.of("hiding-rule/" + snapshot.file() + " " + rule);
    }
}

package dev.attune.services.files;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TunedValues;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.services.policies.PolicyFiles;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The rules below compatibility level 6, where no release stores its tuned values, and those that it has from that level are ignored. */
final class LegacyFileTuning extends FileTuning {
    private final CompatibilityLevel level;

    LegacyFileTuning(FileSnapshot snapshot, PolicyFiles policies, CompatibilityLevel level) {
        super(snapshot, policies);
        this.level = level;
    }

    @Override
    public boolean knowsDeclared(StoredRelease stored) {
        return false;
    }

    /** Only the declared values of the current release are known. */
    @Override
    public Document parseDeclared(StoredRelease stored) {
        if (stored.release().number() != snapshot.current()) return snapshot.parse(stored);
        return read(stored).without(key -> findOwner(key).isEmpty()).removeFrom(snapshot.parse(stored));
    }

    @Override
    public KeySet findRedeclared(StoredRelease current, StoredRelease rule, StoredRelease parent) {
        return snapshot.compare(current, rule).intersect(snapshot.compare(parent, current));
    }

    @Override
    public KeySet compare(StoredRelease one, StoredRelease other) {
        return KeySet.NONE;
    }

    @Override
    public TuningEffect tune(Bytes content) {
        return TuningEffect.NONE;
    }

    @Override
    public TuningEffect restore(StoredRelease earlier, Bytes content, KeySet keys) {
        if (wasEverTuned()) warnOfDeclarations(earlier, content, keys);
        return super.restore(earlier, content, keys);
    }

    private void warnOfDeclarations(StoredRelease earlier, Bytes content, KeySet keys) {
        Map<String, String> before = parseKeys(snapshot.readCurrentContent());
        Map<String, String> old = parseKeys(earlier.release().text());
        Map<String, String> after = parseKeys(content);
        for (String key : read(earlier).listHidden().keySet()) {
            boolean returns =
                    Objects.equals(after.get(key), old.get(key)) && !Objects.equals(after.get(key), before.get(key));
            if (keys.contains(key) && returns && !isAdjusted(key))
                RequestWarnings.add(
                        WarningCode.TUNED_VALUE,
                        "A policy had set the restored value of " + key + " in " + snapshot.file()
                                + ". Below compatibility level 6, it becomes the declared value, and stays after the recovery.");
        }
    }

    @Override
    public TuningEffect rollBack(StoredRelease earlier) {
        if (snapshot.current() == 0) return leave(earlier.release().text());
        TuningEffect effect = super.rollBack(earlier);
        boolean undoesOnlyTuning = effect.merged() != null && effect.merged().equals(snapshot.readCurrentContent());
        return undoesOnlyTuning && !level.enables(CompatibilityLevel.Behavior.TUNING_CONTINUES)
                ? TuningEffect.NONE
                : effect;
    }

    @Override
    TunedValues readReplaced(StoredRelease stored) {
        return record.map(each -> each.infer(stored, true)).orElse(TunedValues.NONE);
    }

    @Override
    TuningEffect toEffect(TunedValues next, Optional<TxnAttachments> update) {
        return new TuningEffect(null, List.of(), update.orElse(TxnAttachments.NOTHING), null, KeySet.NONE);
    }
}

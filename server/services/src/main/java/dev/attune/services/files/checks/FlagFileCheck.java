package dev.attune.services.files.checks;

import dev.attune.config.diff.FlagDiff;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;

/** Validates a release of {@code flags.json} if the new or the current content is in flagd's format. */
final class FlagFileCheck {
    private FlagFileCheck() {}

    /** Fails with {@code INVALID_ARGUMENT}. */
    static void check(FileSnapshot snapshot, Document content) {
        if (!snapshot.file().file().equals(FlagFileValidator.FILE)) return;
        Bytes current = snapshot.readCurrentContent();
        boolean wasFlags = !current.isEmpty()
                && FlagFileValidator.definesFlags(
                        Document.stored(FlagFileValidator.FILE, current, NodeLimits.parsing()));
        if (!wasFlags && !FlagFileValidator.definesFlags(content)) return;
        FlagFileValidator.validate(content);
        FlagFileValidator.requireKnownVariants(content);
        // A stored flag whose rule is missing must not stand in the way of a kill switch.
        if (!wasFlags
                || !new FlagDiff(FlagFileValidator.FILE, current, content.bytes(), NodeLimits.parsing())
                        .onlySwitchesOff()) FlagFileValidator.requireKnownRules(content);
    }
}

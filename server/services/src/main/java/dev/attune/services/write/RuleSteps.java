package dev.attune.services.write;

import dev.attune.config.audit.RuleStep;
import dev.attune.config.change.CanaryEdit;
import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FileLayers;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.EditValidator;
import dev.attune.services.write.plan.HiddenValues;
import dev.attune.services.write.plan.ReviewedCanaries;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns a recorded write of a canary rule into the edit that undoes it, or into the content that repeats it. Thread-safe; blocks. */
public final class RuleSteps {
    private final BatchAdmitter admitter;
    private final HiddenValues hidden;

    public RuleSteps(WritePipeline pipeline) {
        this.admitter = pipeline.admitter;
        this.hidden = new HiddenValues(admitter.declared);
    }

    /** Returns the edit that drops or restores the rule. Fails with {@code CONFLICT} if instances would not get what they had before the write. */
    public FileEdit.OfCanary planUndo(StoreView view, Coordinate file, RuleStep step) {
        FileSnapshot snapshot = admitter.read(view, file);
        GrayRule before = step.before();
        GrayRule after = step.after();
        String name = (before != null ? before : Objects.requireNonNull(after)).name();
        requireUnchanged(snapshot, name, step.base(), after);
        snapshot.findCanaryRule(name).ifPresent(now -> requireWayBack(snapshot, now, step));
        if (before == null) return new FileEdit.DropCanary(file, name);
        GrayDraft rule = new GrayDraft(name, before.audience(), step.positionBefore(), before.salt());
        return after != null && after.release() == before.release()
                ? new FileEdit.SetCanaryAudience(file, rule)
                : new FileEdit.PutCanary(file, ReleaseMetadata.ANY_BASE, rule, carry(snapshot, before), null, null);
    }

    /** Returns the content of the rule that the write has set. Fails with {@code CONFLICT} unless the rule is as it was before the write. */
    public Bytes planRepetition(StoreView view, Coordinate file, RuleStep step) {
        FileSnapshot snapshot = admitter.read(view, file);
        GrayRule rule = Objects.requireNonNull(step.after());
        requireUnchanged(snapshot, rule.name(), step.base(), step.before());
        return carry(snapshot, rule);
    }

    private static void requireUnchanged(FileSnapshot snapshot, String name, long base, @Nullable GrayRule expected) {
        if (ReviewedCanaries.isOutdated(snapshot, name, new CanaryEdit.Replaced(base, expected)))
            throw new AttuneException(
                    ErrorCode.CONFLICT, snapshot.file() + ": a later write has changed canary rule " + name + ".");
    }

    private void requireWayBack(FileSnapshot snapshot, GrayRule now, RuleStep step) {
        GrayRule before = step.before();
        List<GrayRule> rules = snapshot.present().gray();
        boolean revealsRule = (before == null || !before.audience().equals(now.audience()))
                && rules.subList(rules.indexOf(now) + 1, rules.size()).stream()
                        .anyMatch(later -> EditValidator.mayOverlap(now.audience(), later.audience()));
        if (revealsRule || (before == null ? hidden.areBehind(snapshot, now) : hidden.hasMissedWrite(snapshot, now)))
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    snapshot.file() + ": the instances of canary rule " + now.name()
                            + " would get the values of another write or rule. Use attune canary set or attune canary drop.");
    }

    /** Returns the current content of a file with the values of an earlier rule. */
    private static Bytes carry(FileSnapshot snapshot, GrayRule rule) {
        FileLayers layers = snapshot.readLayers(snapshot.present());
        KeySet keys = layers.findKeys(rule);
        Bytes own = snapshot.readRelease(rule.release()).release().text();
        if (keys.isWholeFile()) return own;
        Document current = snapshot.parse(snapshot.readRelease(snapshot.current()));
        return layers.carry(new FileLayers.Version(rule.name(), rule.release(), keys, keys), current)
                .map(Document::bytes)
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.CONFLICT, snapshot.file() + ": a later write has changed the same keys."));
    }
}

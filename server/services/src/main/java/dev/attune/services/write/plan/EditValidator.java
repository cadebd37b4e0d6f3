package dev.attune.services.write.plan;

import dev.attune.config.edit.WithheldSecrets;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.AuthorPermissions;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.Reversal;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Audience;
import dev.attune.model.kv.Compare;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.checks.CanaryRuleLimit;
import dev.attune.services.files.checks.ContentChecker;
import dev.attune.services.files.checks.ImportSchemaChecker;
import dev.attune.services.files.imports.ImportAccess;
import dev.attune.services.files.imports.Importers;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.secrets.CopiedSecrets;
import dev.attune.services.files.secrets.SecretKeyIndex;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan.Exposure;
import dev.attune.services.write.plan.Plan.PlannedEdit;
import dev.attune.services.write.undo.Direction;
import dev.attune.services.write.undo.RollbackHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Validates one edit, and determines what it exposes to instances. A rollback to what instances had before exposes
 * nothing and is not validated again, so that a rollback always works. Thread-safe; blocks.
 */
public final class EditValidator {
    private static final FilePlanner PLANNER = ContentParser.LIMITS;

    private final KeyspaceClient store;
    private final ContentChecker checker;
    public final RollbackHistory history;
    private final HiddenValues hidden;

    public EditValidator(
            KeyspaceClient store, ContentChecker checker, RolloutIndexCache rollouts, DeclaredValues declared) {
        this.hidden = new HiddenValues(declared);
        this.store = store;
        this.checker = checker;
        this.history = new RollbackHistory(store, rollouts, EmergencyValues::findDeleter);
    }

    /** Fails with the reason why the edit cannot be released. */
    PlannedEdit validate(ResolvedEdit resolved, Batch batch, PendingFiles pending, Importers importers) {
        FileEdit edit = resolved.edit();
        if (edit instanceof FileEdit.Delete delete) return validateDeletion(resolved, delete, batch, importers);
        if (edit instanceof FileEdit.RollBack back) return validateRollback(resolved, back, batch, pending);
        if (!(edit instanceof FileEdit.OfCanary canary))
            return validateContent(resolved, batch.metadata().permissions(), pending);
        PlannedEdit planned = validateRule(resolved, canary, batch, pending);
        return batch.clearance() == Clearance.UNDO
                ? new PlannedEdit(resolved, List.of(), Direction.UNDO, planned.bindings(), planned.write())
                : planned;
    }

    private PlannedEdit validateRule(ResolvedEdit resolved, FileEdit.OfCanary edit, Batch batch, PendingFiles pending) {
        FileSnapshot snapshot = resolved.snapshot();
        // A new rule exists only after its test.
        if (!(edit instanceof FileEdit.PutCanary)
                && snapshot.findCanaryRule(edit.ruleName()).isEmpty())
            snapshot.pointer()
                    .filter(Pointer::isEditingRules)
                    .ifPresent(locked -> FilePlanner.requireFree(edit.file(), locked));
        if (edit instanceof FileEdit.SetCanaryAudience set)
            return validateAudience(resolved, set.ruleName(), set.rule());
        if (edit instanceof FileEdit.DropCanary drop) return validateAudience(resolved, drop.ruleName(), null);
        if (edit instanceof FileEdit.ReleaseCanary release) return validateCanaryRelease(resolved, release);
        return validateContent(resolved, batch.metadata().permissions(), pending);
    }

    /** Checks the schemas that depend on several files of a batch, and returns the conditions under which the result holds. */
    List<Compare> checkTogether(List<ResolvedEdit> edits) {
        boolean rollback = false;
        boolean newContent = false;
        List<ResolvedEdit> changed = new ArrayList<>();
        for (ResolvedEdit each : edits) {
            rollback |= each.edit() instanceof FileEdit.RollBack;
            newContent |= each.newContent().isPresent();
            if (each.newContent().isPresent() || each.edit() instanceof FileEdit.Delete) changed.add(each);
        }
        if ((rollback && !newContent) || changed.isEmpty()) return List.of();
        ImportSchemaChecker imports = checker.checkImports(changed.get(0).snapshot());
        for (ResolvedEdit each : changed)
            each.newContent()
                    .ifPresentOrElse(
                            content -> imports.add(each.snapshot(), content::parse),
                            () -> imports.delete(each.snapshot()));
        return imports.check();
    }

    private PlannedEdit validateContent(
            ResolvedEdit resolved, @Nullable AuthorPermissions author, PendingFiles pending) {
        FileSnapshot snapshot = resolved.snapshot();
        Document document = resolved.newContent().orElseThrow().parse();
        if (author != null) ImportAccess.requirePermitted(store, author, snapshot.file(), document);
        FilePlanner.Content content = new FilePlanner.Content(
                        document, resolved.tuning().values())
                .withSpelled(carrySpellings(resolved, document));
        TxnAttachments checked = noteFormatChange(
                        snapshot, document.format(), content.sha256(), checker.check(snapshot, document, pending))
                .withAll(SecretKeyIndex.plan(snapshot.view(), snapshot.file(), document));
        requireWithholding(document);
        if (author != null)
            CopiedSecrets.find(author, snapshot.file(), snapshot.settings(), document, snapshot::readCurrentContent)
                    .ifPresent(copied -> {
                        copied.requirePermitted(store);
                    });
        TxnAttachments bound = resolved.storesFormat()
                ? checked.with(snapshot.storeSettings()).withForcedRelease()
                : noteDeclaration(resolved, checked);
        List<Exposure> exposures = List.of(new Exposure(document.format(), document.bytes(), ""));
        if (resolved.edit() instanceof FileEdit.PutCanary canary) {
            if (ReviewedCanaries.isOutdated(snapshot, canary))
                throw new AttuneException(
                        ErrorCode.CONFLICT,
                        "Canary rule " + canary.ruleName() + " was modified after this change was requested.");
            CanaryRuleLimit.check(store, snapshot, canary.rule());
            KeySet keys = snapshot.readLayers(snapshot.present()).chooseKeys(canary.ruleName(), document);
            TxnAttachments marked = hidden.carryOver(snapshot, canary.ruleName(), keys, bound);
            return new PlannedEdit(
                    resolved,
                    exposures,
                    Direction.FORWARD,
                    bound.bindings(),
                    metadata -> PLANNER.gray(
                            snapshot.file(),
                            snapshot.pointer(),
                            content.declaring(keys),
                            canary.rule(),
                            keys,
                            marked,
                            metadata));
        }
        boolean current = isCurrent(snapshot, content, bound);
        return new PlannedEdit(resolved, exposures, Direction.FORWARD, bound.bindings(), metadata -> {
            FilePlan plan = PLANNER.publish(snapshot.file(), snapshot.pointer(), content, bound, metadata);
            return current ? new FilePlan.Unchanged(snapshot.current()) : plan;
        });
    }

    private @Nullable Set<String> carrySpellings(ResolvedEdit resolved, Document content) {
        if (SpringScalars.list(content).isEmpty()) return null;
        FileSnapshot snapshot = resolved.snapshot();
        String rule = resolved.edit() instanceof FileEdit.PutCanary canary ? canary.ruleName() : null;
        List<StoredRelease> earlier = new ArrayList<>(ContentParser.listReplaced(snapshot, rule));
        Reversal reversal = resolved.edit().reversal();
        if (reversal != null) snapshot.findRelease(reversal.restored()).ifPresent(earlier::add);
        return ScalarReadings.carry(snapshot, content, earlier);
    }

    /** A rollback that keeps some current values also keeps their reading. */
    private StoredRelease restoreSpellings(FileSnapshot snapshot, StoredRelease restored, StoredRelease target) {
        if (restored.release().sha256().equals(target.release().sha256())) return restored;
        List<StoredRelease> earlier = new ArrayList<>(ContentParser.listReplaced(snapshot, null));
        earlier.add(target);
        return restored.withSpelled(ScalarReadings.carry(snapshot, snapshot.parse(restored), earlier));
    }

    /** Fails unless a content can be delivered without its secrets that have no value. */
    private static void requireWithholding(Document content) {
        if (!SecretSyntax.hasUnset(content.bytes())) return;
        try {
            WithheldSecrets.remove(content, Map.of());
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "A secret has no value, and cannot be withheld from programs: " + e.getMessage(),
                    e);
        }
    }

    /** Returns whether the current release has this content, and the same values for its references. */
    private static boolean isCurrent(FileSnapshot snapshot, FilePlanner.Content content, TxnAttachments bound) {
        return !bound.forcesRelease()
                && hasCurrentBytes(snapshot, content.sha256())
                && snapshot.readRelease(snapshot.current())
                        .wouldMean(bound.bindings().values());
    }

    private static boolean hasCurrentBytes(FileSnapshot snapshot, String sha256) {
        return snapshot.current() > 0 && snapshot.present().sha256().equals(sha256);
    }

    /** The same bytes in another format give instances other keys, so they are a new release. */
    private static TxnAttachments noteFormatChange(
            FileSnapshot snapshot, Format format, String sha256, TxnAttachments bound) {
        boolean changes = hasCurrentBytes(snapshot, sha256)
                && snapshot.readRelease(snapshot.current())
                                .formatOf(snapshot.file().file())
                        != format;
        return changes ? bound.withForcedRelease() : bound;
    }

    private static TxnAttachments noteDeclaration(ResolvedEdit resolved, TxnAttachments bound) {
        return resolved.tuning().redeclared().isEmpty() ? bound : bound.withForcedRelease();
    }

    private PlannedEdit validateDeletion(
            ResolvedEdit resolved, FileEdit.Delete delete, Batch batch, Importers importers) {
        FileSnapshot snapshot = resolved.snapshot();
        if (!delete.force()) importers.requireNone(snapshot);
        boolean undo = batch.clearance() == Clearance.UNDO;
        return new PlannedEdit(
                resolved,
                undo ? List.of() : List.of(new Exposure(snapshot.format(), null, "")),
                undo ? history.classifyDeletion(snapshot, batch.metadata().author()) : Direction.FORWARD,
                ReferenceResolver.Bindings.NONE,
                metadata -> PLANNER.delete(snapshot.file(), snapshot.pointer(), unchanged(snapshot), metadata));
    }

    private PlannedEdit validateRollback(
            ResolvedEdit resolved, FileEdit.RollBack back, Batch batch, PendingFiles pending) {
        FileSnapshot snapshot = resolved.snapshot();
        StoredRelease target = snapshot.readRelease(back.release());
        Direction direction = history.findDirection(
                snapshot, target, back.intent(), batch.metadata().author());
        long write = target.mergedWith();
        if (write != 0 && direction == Direction.FORWARD)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Release " + back.release()
                            + " is a copy for a canary rule or a rollout, and was never current (expected: release "
                            + write + ", which it was merged with)");
        List<Exposure> exposures = new ArrayList<>();
        StoredRelease restored = restoreSpellings(snapshot, Objects.requireNonNull(resolved.restored()), target);
        // Undoing an older write gives a combination of values that no release has had.
        List<Compare> valid = back.isUndo()
                        && direction == Direction.FURTHER_BACK
                        && !restored.equals(target.withTuned(restored.tuned()))
                ? checker.check(
                                snapshot,
                                Objects.requireNonNull(resolved.content()).parseRestored(snapshot),
                                pending)
                        .compares()
                : List.of();
        TxnAttachments checked = checkReturn(snapshot, restored, direction != Direction.FORWARD, "", exposures)
                .withCompares(valid)
                .withAll(SecretKeyIndex.plan(snapshot.view(), snapshot.file(), snapshot.parse(restored)));
        return new PlannedEdit(
                resolved,
                exposures,
                direction,
                ReferenceResolver.Bindings.NONE,
                metadata -> PLANNER.rollback(
                        snapshot.file(),
                        snapshot.pointer().orElseThrow(),
                        restored,
                        noteDeclaration(resolved, checked),
                        metadata));
    }

    /** Checks a stored release that is to become current. One that never was current counts as a new content. */
    private TxnAttachments checkReturn(
            FileSnapshot snapshot, StoredRelease stored, boolean wasCurrent, String context, List<Exposure> exposures) {
        if (!wasCurrent)
            return checkAsNew(
                    snapshot,
                    stored,
                    context + "Release " + stored.release().number()
                            + " was never current, so it is checked as a new release: ",
                    exposures);
        try {
            checker.requireEncryptionKeys(snapshot, stored);
        } catch (AttuneException e) {
            throw Exposure.explain(context, e);
        }
        return noteFormatChange(
                snapshot,
                stored.formatOf(snapshot.file().file()),
                stored.release().sha256(),
                unchanged(snapshot));
    }

    /** Checks a stored release that is to reach more instances than it had. */
    private TxnAttachments checkAsNew(
            FileSnapshot snapshot, StoredRelease stored, String context, List<Exposure> exposures) {
        try {
            Document content = stored.parse(snapshot.file().file(), NodeLimits.parsing());
            TxnAttachments checked = checker.check(snapshot, content, PendingFiles.NONE)
                    .withCompares(checker.checkImports(snapshot)
                            .add(snapshot, () -> content)
                            .check());
            // The release keeps the values of its references, which may be encrypted with other keys than the content.
            checker.requireEncryptionKeys(snapshot, stored);
            exposures.add(new Exposure(content.format(), content.bytes(), context));
            return noteFormatChange(snapshot, content.format(), stored.release().sha256(), checked);
        } catch (AttuneException e) {
            throw Exposure.explain(context, e);
        }
    }

    private PlannedEdit validateCanaryRelease(ResolvedEdit resolved, FileEdit.ReleaseCanary edit) {
        FileSnapshot snapshot = resolved.snapshot();
        StoredRelease stored = readRule(snapshot, edit.ruleName());
        if (ReviewedCanaries.isOutdated(snapshot, edit))
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    "The content of canary rule " + edit.ruleName() + " is not the content of this change.");
        if (!edit.force())
            checker.requireCanaryAccepted(snapshot, stored.release().number());
        List<Exposure> exposures = new ArrayList<>();
        TxnAttachments checked = checkAsNew(snapshot, stored, "", exposures);
        boolean harmless = edit.force() || !undoesWrite(snapshot, edit.ruleName());
        return withoutContent(
                resolved,
                exposures,
                Direction.FORWARD,
                metadata -> PLANNER.promote(
                        snapshot.file(),
                        snapshot.present(),
                        edit.ruleName(),
                        stored.release(),
                        harmless,
                        checked,
                        metadata));
    }

    /** Returns whether releasing a canary rule would undo a write. Fails with {@code NOT_FOUND} without the rule. */
    public boolean undoesWrite(FileSnapshot snapshot, String ruleName) {
        return hidden.hasMissedWrite(snapshot, FilePlanner.rule(snapshot.file(), snapshot.present(), ruleName));
    }

    private static StoredRelease readRule(FileSnapshot snapshot, String ruleName) {
        return snapshot.readRelease(
                FilePlanner.rule(snapshot.file(), snapshot.present(), ruleName).release());
    }

    /**
     * Removing a rule or lowering its percentage is a rollback, unless its instances may get the release of a later rule.
     *
     * @param wanted null to remove the rule
     */
    private PlannedEdit validateAudience(ResolvedEdit resolved, String name, @Nullable GrayDraft wanted) {
        FileSnapshot snapshot = resolved.snapshot();
        Pointer pointer = snapshot.present();
        GrayRule rule = FilePlanner.rule(snapshot.file(), pointer, name);
        int position = pointer.gray().indexOf(rule);
        List<Exposure> exposures = new ArrayList<>();
        if (wanted != null && !isNarrower(wanted, rule, position)) {
            checkAsNew(snapshot, snapshot.readRelease(rule.release()), "", exposures);
        } else if ((wanted == null ? 0 : wanted.audience().basisPoints())
                != rule.audience().basisPoints()) {
            for (GrayRule later :
                    pointer.gray().subList(position + 1, pointer.gray().size())) {
                if (later.release() == rule.release() || !mayOverlap(rule.audience(), later.audience())) continue;
                String context = "Instances of rule " + name + " may get the release of rule " + later.name()
                        + " instead; remove that rule first. ";
                StoredRelease stored = snapshot.readRelease(later.release());
                checkReturn(snapshot, stored, history.wasCurrent(snapshot, stored), context, exposures);
            }
        }
        Direction direction =
                exposures.isEmpty() && !hidden.areBehind(snapshot, rule) ? Direction.RULE_BACK : Direction.FORWARD;
        if (wanted == null)
            return withoutContent(
                    resolved,
                    exposures,
                    direction,
                    metadata -> PLANNER.drop(snapshot.file(), pointer, name, unchanged(snapshot), metadata));
        CanaryRuleLimit.check(store, snapshot, wanted);
        return withoutContent(
                resolved,
                exposures,
                direction,
                metadata -> PLANNER.regray(snapshot.file(), pointer, wanted, unchanged(snapshot), metadata));
    }

    public static boolean mayOverlap(Audience one, Audience other) {
        boolean otherApplications = !one.applications().isEmpty()
                && !other.applications().isEmpty()
                && Collections.disjoint(one.applications(), other.applications());
        boolean otherLabels = one.labels().entrySet().stream()
                .anyMatch(label -> !other.labels()
                        .getOrDefault(label.getKey(), label.getValue())
                        .equals(label.getValue()));
        return other.basisPoints() > 0 && !otherApplications && !otherLabels;
    }

    private static boolean isNarrower(GrayDraft wanted, GrayRule rule, int position) {
        Audience now = rule.audience();
        Audience next = wanted.audience();
        return (wanted.position() < 0 || wanted.position() == position)
                && next.basisPoints() <= now.basisPoints()
                && now.equals(new Audience(next.applications(), next.addresses(), next.labels(), now.basisPoints()));
    }

    private static PlannedEdit withoutContent(
            ResolvedEdit resolved,
            List<Exposure> exposures,
            Direction direction,
            Function<ReleaseMetadata, FilePlan> write) {
        return new PlannedEdit(resolved, exposures, direction, ReferenceResolver.Bindings.NONE, write);
    }

    private static TxnAttachments unchanged(FileSnapshot snapshot) {
        return new TxnAttachments(snapshot.unchanged(), List.of());
    }
}

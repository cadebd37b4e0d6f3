package dev.attune.services.delivery.changes;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.changes.UndoPlan;
import dev.attune.config.change.Change;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.imports.Importers;
import dev.attune.services.write.BatchQueries;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.undo.Restoration;
import dev.attune.services.write.warnings.UndoneEmergencies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Previews, releases or submits the undo of a write whose files the caller may read. Thread-safe; blocks. */
public final class WriteUndoer {
    private final Transactions transactions;
    private final EditResolver resolver;
    private final BatchQueries queries;
    private final ChangeService changes;
    private final ChangeRollback rollback;
    private final RuleUndoer rules;
    private final Audit audit;

    /**
     * The options of the release.
     *
     * @param strategy null for the default of the environment
     * @param keepsLaterValues whether it leaves out the keys that a later write has changed, and does not fail
     */
    public record Options(
            String message, boolean emergency, @Nullable WriteStrategy strategy, boolean keepsLaterValues) {
        public Options(String message, boolean emergency, @Nullable WriteStrategy strategy) {
            this(message, emergency, strategy, false);
        }
    }

    public WriteUndoer(KeyspaceClient store, WritePipeline pipeline, ChangeService changes, Audit audit) {
        this.transactions = new Transactions(store);
        this.resolver = new EditResolver(pipeline);
        this.queries = new BatchQueries(pipeline);
        this.changes = changes;
        this.rollback = new ChangeRollback(store, pipeline, audit);
        this.rules = new RuleUndoer(pipeline, audit);
        this.audit = audit;
    }

    public UndoPlan preview(Principal caller, UndoTarget target) {
        ReleaseMetadata metadata = toMetadata(caller, target, "", false);

        return transactions.run(view -> {
            List<RollbackPlan.File> files = compare(view, caller, target, metadata);
            if (target.rollout() > 0)
                return new UndoPlan(
                        target.revision(), target.author(), target.message(), files, target.rollout(), List.of(), null);

            Batch whole = target.rule() == null
                    ? new Batch(target.toEdits(), metadata, Clearance.UNDO)
                    : rules.plan(view, target, metadata);
            List<FileEdit> permitted = RollbackRules.selectPermitted(caller, whole.edits());
            String restriction = queries.findRestriction(view, new Batch(permitted, metadata, whole.clearance()));
            Set<Long> ended = queries.findOverlappingRollouts(view, new Batch(permitted, metadata, Clearance.FULL));
            return new UndoPlan(
                    target.revision(), target.author(), target.message(), files, null, List.copyOf(ended), restriction);
        });
    }

    private List<RollbackPlan.File> compare(
            StoreView view, Principal caller, UndoTarget target, ReleaseMetadata metadata) {
        String environment = target.moves().get(0).file().environment();
        FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();
        List<FileSnapshot> files = target.moves().stream()
                .map(each -> FileSnapshot.read(view, cache, each.file()))
                .toList();
        Map<Coordinate, List<String>> importers = new Importers(view, Map.of())
                .findApplications(
                        files.stream().filter(each -> each.settings().shared()).toList());

        RollbackDiff diff = new RollbackDiff();
        for (int i = 0; i < files.size(); i++) {
            FileSnapshot file = files.get(i);
            FileMove move = target.moves().get(i);
            List<String> visible = importers.getOrDefault(move.file(), List.of()).stream()
                    .filter(name -> caller.rights().allows(Verb.READ, environment, name, ""))
                    .toList();
            RollbackDiff.Side earlier = RollbackDiff.Side.read(file, move.before());
            if (target.rollout() > 0 || target.rule() != null) {
                diff.add(file, RollbackDiff.Side.read(file, move.after()), earlier, visible, List.of());
            } else {
                FileEdit undo = FileEdit.undo(move.file(), move.before(), move.after());
                Bytes content = resolve(view, undo, metadata);
                diff.add(
                        file,
                        RollbackDiff.Side.read(file, file.current()),
                        new RollbackDiff.Side(
                                move.before(),
                                earlier.format(),
                                content,
                                Map.of(),
                                resolver.listRedeclared(file, undo, metadata)),
                        visible,
                        UndoneEmergencies.listKeys(file, content));
            }
        }
        return diff.files();
    }

    private Bytes resolve(StoreView view, FileEdit edit, ReleaseMetadata metadata) {
        try {
            Restoration.requireUnchanged(
                    FileSnapshot.read(view, new FileSnapshot.SettingsCache(), edit.file()), edit.base());
            return resolver.resolveContent(view, edit, metadata);
        } catch (AttuneException e) {
            throw new AttuneException(e.code(), edit.file() + ": " + e.getMessage(), e);
        }
    }

    public Delivered<Change> release(Principal caller, UndoTarget target, Options options) {
        List<FileEdit> edits = target.toEdits(options.keepsLaterValues);
        RollbackRules.requirePermissions(caller, edits, options.emergency);

        String id = changes.generateId();
        return transactions.run(view -> {
            Batch batch =
                    new Batch(edits, toMetadata(caller, target, options.message, options.emergency), Clearance.UNDO);
            return rollback.release(view, batch, options.strategy, id, null);
        });
    }

    /** Works like {@link #release}, for the write of a canary rule. */
    public DeliveryStatus releaseRule(Principal caller, UndoTarget target, Options options) {
        RollbackRules.requirePermissions(caller, target.toEdits(), options.emergency);
        return transactions.run(view -> rules.release(
                view, target, toMetadata(caller, target, options.message, options.emergency), options.strategy));
    }

    public Change submit(Principal caller, String environment, UndoTarget target, String message) {
        if (target.rule() != null)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "To request an earlier canary rule again, use: attune canary set --submit");
        ReleaseMetadata metadata = toMetadata(caller, target, message, false);
        List<ChangeService.Text> texts = transactions.run(view -> target.toEdits().stream()
                .map(each -> toText(view, each, metadata))
                .toList());
        Change draft = changes.create(caller, environment, metadata.message(), texts);
        return changes.submit(caller, environment, draft.id());
    }

    private ChangeService.Text toText(StoreView view, FileEdit edit, ReleaseMetadata metadata) {
        Bytes content = resolve(view, edit, metadata);
        long base = StoredPointers.read(view, edit.file()).stable();
        return new ChangeService.Text(ChangeRollback.toEdit(edit, base), content);
    }

    private ReleaseMetadata toMetadata(Principal caller, UndoTarget target, String message, boolean emergency) {
        return RollbackRules.toMetadata(caller, message, "Undo " + target.name(), emergency, audit.millis());
    }
}

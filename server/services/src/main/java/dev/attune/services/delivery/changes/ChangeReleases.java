package dev.attune.services.delivery.changes;

import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.CanaryEdit;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.record.Records;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.TxnAttachments;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.StoredChanges.StoredChange;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.DryRunVote;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.SubmittedWrite;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Releases changes as a whole. Each attempt gets the change again from its supplier, which also checks the permissions. */
final class ChangeReleases {

    private static final int ROLLOUT_BYTES_MAX = 64 << 10;
    private static final int EXAMINED_FILES_MAX = 40;
    private static final int EXAMINED_CHANGES_MAX = 100;

    private final StoredChanges stored;
    private final KeyspaceClient reads;
    private final Transactions transactions;
    private final WritePipeline pipeline;
    private final EditResolver resolver;
    private final DryRuns dryRuns;
    private final RolloutOperations rollouts;
    private final Audit audit;
    private final Clock clock;

    ChangeReleases(
            StoredChanges stored,
            KeyspaceClient reads,
            WritePipeline pipeline,
            RolloutOperations rollouts,
            Audit audit,
            Clock clock) {
        this.stored = stored;
        this.reads = reads;
        this.transactions = new Transactions(reads);
        this.pipeline = pipeline;
        this.resolver = new EditResolver(pipeline);
        this.dryRuns = new DryRuns(pipeline);
        this.rollouts = rollouts;
        this.audit = audit;
        this.clock = clock;
    }

    /** Validates a draft and plans its writes. If a content is invalid, the error names the file and the position. */
    PlannedWrites check(String environment, Change change, List<ChangeService.Text> texts) {
        List<FileEdit> edits =
                texts.stream().map(each -> toItem(environment, change, each)).toList();
        return dryRuns.checkDraft(new Batch(edits, draft(change, "check"), Clearance.FULL));
    }

    /** Returns the edits with the canary rules that they would replace now, so that a later change of such a rule is a conflict. */
    List<ChangeService.Text> addReplacedRules(String environment, List<ChangeService.Text> texts) {
        return texts.stream().map(each -> addReplacedRule(environment, each)).toList();
    }

    private ChangeService.Text addReplacedRule(String environment, ChangeService.Text text) {
        ChangeEdit edit = text.edit();
        CanaryEdit canary = edit.canary();
        if (canary == null || canary.rule() == null) return text;
        Coordinate file = new Coordinate(environment, edit.application(), edit.cluster(), edit.file());
        CanaryEdit.Replaced replaced = transactions.read(ReadLevel.LINEARIZABLE, view -> {
            FileSnapshot stored = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
            return new CanaryEdit.Replaced(
                    stored.current(), stored.findCanaryRule(canary.name()).orElse(null));
        });
        return new ChangeService.Text(
                edit.withCanary(new CanaryEdit(canary.name(), canary.rule(), replaced)),
                text.text(),
                text.suppliedSecrets(),
                text.plaintext());
    }

    /** Returns the message of a change with the tuned values that it declares, which no diff shows its reviewers. */
    String addDeclarations(String environment, String message, List<ChangeService.Text> texts) {
        StringBuilder all = new StringBuilder(message);
        for (ChangeService.Text each : texts) {
            ChangeEdit edit = each.edit();
            if (edit.declares().isEmpty()) continue;
            Coordinate file = new Coordinate(environment, edit.application(), edit.cluster(), edit.file());
            List<String> keys =
                    new ArrayList<>(pipeline.declared().listAdopted(file, each.text(), ReadLevel.LINEARIZABLE));
            keys.retainAll(edit.declares());
            String note = file + ": a tuned value becomes the declared value: " + String.join(", ", keys);
            if (!keys.isEmpty() && !message.contains(note))
                all.append(all.isEmpty() ? "" : "\n").append(note);
        }
        return all.toString();
    }

    private Batch toBatch(StoredChange held, List<Bytes> texts, String who) {
        List<FileEdit> edits = resolver.rebase(items(held.environment(), held.change(), texts));
        String reason = held.emergency();
        // A canary rule cannot follow a rollout policy, so the gate must refuse it.
        Clearance clearance = held.change().editsCanary() ? Clearance.APPROVED : Clearance.FULL;
        Set<Exemption> exemptions = EnumSet.noneOf(Exemption.class);
        if (held.plan().intended()) exemptions.add(Exemption.INTENDED);
        if (reason == null) return new Batch(edits, draft(held.change(), who).withExemptions(exemptions), clearance);
        exemptions.add(Exemption.EMERGENCY);
        String message = reason.isBlank()
                ? ""
                : reason + ChangeSuffix.encode(held.change().id());
        ReleaseMetadata metadata = new ReleaseMetadata(who, message, clock.millis(), ReleaseMetadata.ANY_BASE);
        return new Batch(edits, metadata.withExemptions(exemptions), Clearance.ROLLOUT);
    }

    /** Returns whether an open change cannot be merged any more. Large changes are not examined, because lists call this. */
    boolean isOutdated(String environment, Change change) {
        if (!change.state().isOpen() || change.edits().size() > EXAMINED_FILES_MAX) return false;
        return (change.editsCanary() || hasNewerRelease(environment, change))
                && change.state() != ChangeState.RELEASING
                && !resolver.findConflicts(items(environment, change, stored.texts(environment, change)))
                        .isEmpty();
    }

    private boolean hasNewerRelease(String environment, Change change) {
        return change.edits().stream()
                .anyMatch(edit -> edit.base()
                        != reads.one(FileKeys.pointer(change.file(environment, edit)), ReadLevel.STALE)
                                .map(pointer -> Pointer.decode(pointer).stable())
                                .orElse(0L));
    }

    /** See {@link ChangeService#findUndone}. */
    Map<String, String> findUndone(String environment, List<Change> changes) {
        List<Change> released = changes.stream()
                .filter(each -> each.state() == ChangeState.RELEASED
                        && each.edits().stream().noneMatch(ChangeEdit::setsCanary))
                .limit(EXAMINED_CHANGES_MAX)
                .toList();
        if (released.isEmpty()) return Map.of();

        long sinceMillis =
                released.stream().mapToLong(Change::createdMillis).min().orElseThrow();
        return transactions.read(ReadLevel.STALE, view -> {
            UndoneWrites undone = new UndoneWrites(reads, pipeline.rolloutIndex(), view, environment, sinceMillis);
            Map<String, String> authors = new HashMap<>();
            for (Change each : released)
                undone.find(UndoTarget.of(environment, each).moves())
                        .ifPresent(undo -> authors.put(each.id(), undo.by()));
            return authors;
        });
    }

    /** Returns the files whose edits overlap with a later release. */
    List<Coordinate> findConflicts(StoredChange held, List<Bytes> texts) {
        return held.change().state().isOpen()
                ? resolver.findConflicts(items(held.environment(), held.change(), texts))
                : List.of();
    }

    /** Returns what an open change would alter for the instances of a canary rule; empty unless it sets a rule that exists. */
    Optional<RollbackPlan.File> compareWithCanary(StoredChange held, List<Bytes> texts) {
        Change change = held.change();
        if (!change.state().isOpen() || !change.editsCanary()) return Optional.empty();
        if (!(resolver.rebase(items(held.environment(), change, texts)).get(0) instanceof FileEdit.PutCanary put))
            return Optional.empty();
        return transactions.run(view -> {
            FileSnapshot file = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), put.file());
            return file.findCanaryRule(put.ruleName()).map(rule -> {
                RollbackDiff diff = new RollbackDiff();
                diff.add(
                        file,
                        RollbackDiff.Side.read(file, rule.release()),
                        new RollbackDiff.Side(rule.release(), file.format(), put.content(), Map.of()),
                        List.of(),
                        List.of());
                return diff.files().get(0);
            });
        });
    }

    static List<FileEdit> items(String environment, Change change, List<Bytes> texts) {
        List<FileEdit> items = new ArrayList<>();
        for (int i = 0; i < change.edits().size(); i++)
            items.add(toItem(
                    environment, change, new ChangeService.Text(change.edits().get(i), texts.get(i))));
        return items;
    }

    private static FileEdit toItem(String environment, Change change, ChangeService.Text text) {
        ChangeEdit edit = text.edit();
        Coordinate file = change.file(environment, edit);
        CanaryEdit canary = edit.canary();
        if (canary != null)
            return canary.rule() == null
                    ? new FileEdit.ReleaseCanary(
                            file, canary.name(), false, new FileEdit.ReleaseCanary.Reviewed(edit.base(), text.text()))
                    : new FileEdit.PutCanary(file, edit.base(), canary.rule(), text.text(), null, canary.replaced());
        return edit.delete()
                ? new FileEdit.Delete(file, edit.base(), false)
                : new FileEdit.PutEncrypted(
                        file,
                        edit.base(),
                        text.text(),
                        edit.settings(),
                        text.suppliedSecrets(),
                        edit.reversal(),
                        edit.declares());
    }

    private ReleaseMetadata draft(Change change, String who) {
        String message = change.message() + ChangeSuffix.encode(change.id());
        ReleaseMetadata metadata = new ReleaseMetadata(who, message, clock.millis(), ReleaseMetadata.ANY_BASE);
        return change.edits().stream().allMatch(ChangeEdit::rollback) ? metadata.asRollback() : metadata;
    }

    /** Starts the planned rollout of a change, or else that of its rollout policy. Without either, uses the default strategy of the environment. */
    Delivered<Change> release(Supplier<StoredChange> change, String who) {
        StoredChange held = change.get();
        StartRolloutRequest planned =
                held.emergency() != null ? null : held.plan().findRollout(held.change());
        if (planned == null) {
            Optional<Delivered<Change>> delivered = deliver(requireSamePlan(change, held), who);
            if (delivered.isPresent()) return delivered.get();
            planned = ReleasePlan.DEFAULT_ROLLOUT;
        }
        rollOut(held.environment(), requireSamePlan(change, held), who, ReleasePlan.toRequest(held.change(), planned));
        return Delivered.atOnce(
                stored.read(held.environment(), held.change().id()).change());
    }

    /** Returns a reader of the change that fails if its plan is not the one that was read first. */
    static Supplier<StoredChange> requireSamePlan(Supplier<StoredChange> change, StoredChange first) {
        return () -> {
            StoredChange held = change.get();
            if (held.plan().equals(first.plan())) return held;
            throw new AttuneException(ErrorCode.CONFLICT, "The release plan was modified concurrently. Try again.");
        };
    }

    /** Validates a rollout that starts later; see {@link RolloutOperations#prepare}. Null needs no validation. */
    String prepare(String environment, Change change, @Nullable StartRolloutRequest rollout) {
        if (rollout == null) return "";
        if (Records.write(rollout).size() > ROLLOUT_BYTES_MAX)
            throw FileRequests.invalid("rollout: too large (expected: <= " + ROLLOUT_BYTES_MAX + " bytes)");
        List<String> applications =
                change.edits().stream().map(ChangeEdit::application).distinct().toList();
        return rollouts.prepare(environment, applications, ReleasePlan.toRequest(change, rollout));
    }

    /** Returns nothing, and writes nothing, if a rollout policy covers the change. */
    private Optional<Delivered<Change>> deliver(Supplier<StoredChange> change, String who) {
        return transactions.run(view -> commitRelease(view, change.get(), who));
    }

    private Optional<Delivered<Change>> commitRelease(StoreView view, StoredChange held, String who) {
        held.requireReleasable(clock.millis());
        List<Bytes> texts = stored.texts(held.environment(), held.change());
        Batch batch = toBatch(held, texts, who);
        SubmittedWrite write = pipeline.submit(
                view, batch, DeliveryRequest.direct(null, held.change().id()));
        if (batch.clearance() == Clearance.FULL && write.plan().findPolicy().isPresent()) return Optional.empty();
        PreparedWrite prepared = write.prepare();
        Change next = ChangeFlow.released(held.change(), toResults(prepared.writes()));
        List<Operation> writes = new ArrayList<>();
        RolloutId rollout = prepared.writes().rollout();
        if (rollout != null) {
            requireRoomForSettings(held);
            writes.addAll(planRolloutStart(held, who, rollout.number()));
        } else {
            writes.addAll(held.next(next));
            writes.addAll(SettingsEdit.planWrites(held.environment(), next.edits()));
            writes.add(audit.record(who, "change.release", name(held), next.message()));
            writes.addAll(auditFiles(audit, who, held.environment(), next));
        }
        DeliveryStatus status = prepared.commit(
                view, held.unchanged(), writes, reason -> held.next(held.flow().refused(held.change(), reason)));
        pipeline.checks().runAfterCommit(prepared, status.revision());
        return Optional.of(toResult(next, status));
    }

    /** Returns a released change as it is after its delivery. */
    static Delivered<Change> toResult(Change released, DeliveryStatus status) {
        DeliveryStatus.Open open = status.open();
        return new Delivered<>(
                open == null
                        ? released
                        : ChangeFlow.takenOver(released, open.rollout().number()),
                status);
    }

    /** Collects the votes of the running instances on an open change, as a dry run. */
    DryRunVote voteOnDryRun(String environment, Change change, List<Bytes> texts) {
        List<FileEdit> edits = resolver.rebase(items(environment, change, texts));
        return dryRuns.vote(new Batch(edits, draft(change, "check"), Clearance.FULL));
    }

    /** A rollout writes the settings when it commits, which is too late to refuse them. */
    private void requireRoomForSettings(StoredChange held) {
        ListLimit.requireRoom(
                reads, SettingsEdit.planWrites(held.environment(), held.change().edits()));
    }

    private static String name(StoredChange held) {
        return held.environment() + "/" + held.change().id();
    }

    static List<Operation> auditFiles(Audit audit, String who, String environment, Change released) {
        Map<Coordinate, Long> releases = new LinkedHashMap<>();
        for (int i = 0; i < released.edits().size(); i++)
            releases.put(
                    released.file(environment, released.edits().get(i)),
                    released.results().get(i).after());
        return audit.recordFiles(who, "file.change", releases, "change " + released.id() + ": " + released.message());
    }

    /** Starts one rollout for all edits. The change is released when the rollout commits. */
    RolloutRecord rollOut(String environment, Supplier<StoredChange> change, String who, RolloutRequest how) {
        return rollouts.start(environment, how, () -> load(change, who), who);
    }

    private RolloutRequest.Load load(Supplier<StoredChange> change, String who) {
        StoredChange held = change.get();
        held.requireReleasable(clock.millis());
        requireRoomForSettings(held);
        List<Bytes> texts = stored.texts(held.environment(), held.change());
        return new RolloutRequest.Load(
                resolver.rebase(items(held.environment(), held.change(), texts)),
                held.change().id(),
                number -> new TxnAttachments(held.unchanged(), planRolloutStart(held, who, number)),
                held.plan().intended());
    }

    private List<Operation> planRolloutStart(StoredChange held, String who, long rollout) {
        List<Operation> writes = held.next(held.flow().releasing(held.change(), rollout, clock.millis()));
        writes.add(audit.record(who, "change.release", name(held), "by rollout " + rollout));
        return writes;
    }

    static List<Change.Result> toResults(PlannedWrites planned) {
        return planned.moves().stream()
                .map(each -> new Change.Result(each.before(), each.after()))
                .toList();
    }
}

package dev.attune.services.pipeline;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.services.audit.Audit;
import dev.attune.services.checks.ContentChecker;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.PinnedValues;
import dev.attune.services.files.TunedKey;
import dev.attune.services.imports.ReferenceBinder;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.outcomes.RolloutIndexCache;
import dev.attune.services.policies.InstanceReader;
import dev.attune.services.policies.PolicyFiles;
import dev.attune.services.policies.PolicyRollout;
import dev.attune.services.rules.RuleChecker;
import dev.attune.services.secrets.Secrets;
import dev.attune.services.undo.LaterRollouts;
import dev.attune.services.undo.RemainingMoves;
import dev.attune.services.undo.RollbackIntent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one way to change what instances get.
 *
 * <p>Every write is a {@link Batch} of {@link FileEdit}s, whether it comes from a route, a session, a compatibility API, a change request or a
 * tuning policy. The service that builds the batch has already checked the caller's permissions, because even the errors of a plan can reveal
 * contents. The batch then takes three steps on one {@link StoreView} of the store:
 *
 * <ol>
 *   <li><b>Plan.</b> {@link BatchPlanner} computes the new contents, keeps secrets encrypted and tuned values tuned, follows imports and checks
 *       schemas. {@link VersionMerger} copies the changed keys into the versions of rollouts and canary rules.
 *   <li><b>Gate.</b> {@link ReleaseGate} checks freezes, approvals and rollout policies. Only its result can be turned into writes, so the
 *       compiler enforces the order.
 *   <li><b>Delivery.</b> The writes are committed in one transaction: by {@link #write} with an audit record, or by a change, a rollout or a
 *       tuning policy with its own records. {@link InstanceDelivery} asks the instances before that, and waits for their reports after it.
 * </ol>
 *
 * <p>The first two steps only read, so a dry run is the same code without the third. Planning locks nothing. The transaction compares the revisions
 * that the plan depends on, and {@link Transactions} repeats all three steps if another writer was faster. While the outcome of
 * a write is open, the next writer of its file waits, and then plans again. An urgent write does not wait. Thread-safe; blocks.
 */
public final class WritePipeline {
    private static final int SMALL_BATCH_FILES = 40;

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final Audit audit;
    private final ContentParser parser;
    private final DeclaredValues declared;
    private final WriteEffects effects;
    private final RolloutIndexCache rolloutIndex;
    private final EditValidator validator;
    private final VersionMerger.Parts merging;
    private final ReleaseGate gate;
    private final RuleChecker rules;
    private final InstanceDelivery delivery;
    private final FileSnapshot.SettingsCache settingsCache = new FileSnapshot.SettingsCache();

    public WritePipeline(
            KeyspaceClient store,
            Audit audit,
            Secrets secrets,
            PolicyFiles policies,
            ContentChecker checker,
            InstanceReader instances,
            InstanceDelivery delivery) {
        this.delivery = delivery;
        this.store = store;
        this.transactions = new Transactions(store);
        this.audit = audit;
        this.parser = new ContentParser(secrets, store::compatibilityLevel);
        this.declared = new DeclaredValues(store, policies);
        this.effects = new WriteEffects(store, declared, new PinnedValues(store, audit::millis), instances);
        this.rolloutIndex = new RolloutIndexCache(store);
        this.validator = new EditValidator(store, checker, rolloutIndex, declared);
        this.merging = new VersionMerger.Parts(checker, validator, new RunningRollouts(store, rolloutIndex));
        this.gate = new ReleaseGate(
                new RolloutRules(secrets, policies, store::compatibilityLevel), audit, store::compatibilityLevel);
        this.rules = new RuleChecker(store, policies, checker.schemas(), audit);
    }

    /** Returns the source of the warnings for a caller that commits a write itself. */
    public WriteEffects effects() {
        return effects;
    }

    public DeclaredValues declared() {
        return declared;
    }

    public RuleChecker rules() {
        return rules;
    }

    /** Returns the index of past rollouts, for the other services on the same keyspace. */
    public RolloutIndexCache rolloutIndex() {
        return rolloutIndex;
    }

    /**
     * Applies one edit for all instances. The call is idempotent: a content that is already current makes no release.
     *
     * @param attached further writes, which are skipped if the file does not change. They share its transaction
     * @param strategy null for the default of the environment
     */
    public PublishResult write(
            FileEdit edit, ReleaseMetadata metadata, List<Operation> attached, @Nullable WriteStrategy strategy) {
        return transactions.runOptimistically(
                view -> commit(view, planOne(view, List.of(edit), metadata, attached, strategy)));
    }

    /**
     * Edits keys in a default file and in all its overlays, in one write. The result is that of the default file.
     *
     * @param authorize fails if the caller may not write a file
     */
    public PublishResult writeWithOverlays(
            FileEdit.EditKeys edit,
            ReleaseMetadata metadata,
            @Nullable WriteStrategy strategy,
            Consumer<Coordinate> authorize) {
        return transactions.run(view -> {
            List<FileEdit> edits = new Overlays()
                    .expand(
                            FileSnapshot.read(view, settingsCache, edit.file()),
                            edit,
                            metadata.has(Exemption.PLAINTEXT));
            edits.forEach(each -> authorize.accept(each.file()));
            return commit(view, planOne(view, edits, metadata, List.of(), strategy));
        });
    }

    private PublishResult commit(StoreView view, SingleWrite write) {
        PublishResult result = write.toCommit().runIn(view);
        return result.withDelivery(effects.addTo(result.delivery(), write.prepared));
    }

    /** Plans a {@link #write} for a caller that has no thread to wait in, and no use for warnings; see {@link Transactions#begin}. */
    public Transactions.PendingCommit<PublishResult> beginWrite(
            FileEdit edit, ReleaseMetadata metadata, List<Operation> attached, @Nullable WriteStrategy strategy) {
        return transactions.begin(view ->
                planOne(view, List.of(edit), metadata, attached, strategy).toCommit());
    }

    /** The write of one edit, and the records that share its transaction. */
    private record SingleWrite(
            PreparedWrite prepared, List<Operation> records, Function<DeliveryStatus, PublishResult> result) {
        Transactions.Commit<PublishResult> toCommit() {
            if (prepared.committer() != null) return view -> result.apply(prepared.commit(view, List.of(), records));
            PlannedWrites all = prepared.complete(List.of(), records);
            return new Transactions.PlainCommit<>(
                    all.conditions(),
                    all.operations(),
                    revision -> result.apply(prepared.statusWithoutVote().at(revision)));
        }
    }

    private SingleWrite planOne(
            StoreView view,
            List<FileEdit> edits,
            ReleaseMetadata metadata,
            List<Operation> attached,
            @Nullable WriteStrategy strategy) {
        Batch batch =
                new Batch(edits, metadata, strategy == null ? Clearance.NONE : Clearance.ROLLOUT, edits.size() == 1);
        PreparedWrite prepared = prepareDelivery(view, batch, strategy, "");
        List<PlannedWrites.Move> moves = prepared.writes().moves();
        List<Operation> records = new ArrayList<>();
        for (int i = 0; i < edits.size(); i++) {
            FileEdit edit = edits.get(i);
            if (!(moves.get(i).plan() instanceof FilePlan.Unchanged)
                    || prepared.plan()
                            .unwrap()
                            .files()
                            .get(i)
                            .resolved()
                            .findStoppedRelease()
                            .isPresent())
                records.add(audit.record(
                        metadata.author(),
                        edit.auditAction(),
                        edit.auditTarget(),
                        edit.auditDetail(metadata.message())));
        }
        if (records.isEmpty()) {
            view.requireCurrent();
        } else {
            if (strategy != null)
                prepared.plan()
                        .describePolicy()
                        .ifPresent(policy -> records.add(audit.record(
                                metadata.author(),
                                "policy.override",
                                edits.get(0).auditTarget(),
                                "strategy " + strategy.word() + " overrides " + policy)));
            records.addAll(attached);
        }
        return new SingleWrite(
                prepared, records, describe(prepared.plan(), moves.get(0).plan()));
    }

    /** Reads what the result needs before the commit, after which the attempt must not be repeated. */
    private static Function<DeliveryStatus, PublishResult> describe(ReleaseGate.AdmittedPlan plan, FilePlan move) {
        Plan.PlannedEdit file = plan.unwrap().files().get(0);
        List<TunedKey> tuned = file.resolved().tuning().kept();
        if (move instanceof FilePlan.Publish made) {
            Set<String> unresolved = ReferenceBinder.findUnresolved(file.snapshot(), made.open());
            // Instances that accept a placeholder have resolved it.
            return status -> new PublishResult(
                    made.at(status.revision()),
                    true,
                    status.revision(),
                    Objects.requireNonNullElse(status.votes(), 0) > 0 ? Set.of() : unresolved,
                    tuned,
                    status);
        }
        if (!(move instanceof FilePlan.Unchanged same))
            return status -> new PublishResult(null, false, status.revision(), Set.of(), tuned, status);
        Release current = file.snapshot().readRelease(same.release()).release();
        return status -> new PublishResult(
                current,
                false,
                status.revision(),
                Set.of(),
                tuned,
                plan.files().size() > 1
                        ? status
                        : DeliveryStatus.NONE
                                .at(status.revision())
                                .warn(Optional.of(status.warning()).filter(text -> !text.isEmpty())));
    }

    /** Plans a batch and passes it through the gate, for a caller that delivers it with {@link StoreView#commit}. */
    public ReleaseGate.AdmittedPlan admit(StoreView view, Batch batch) {
        return awaitTurn(view, admitWithoutWaiting(view, batch));
    }

    /** Works like {@link #admit}, for a caller that has its own way to handle a file that a rollout is changing. */
    public ReleaseGate.AdmittedPlan admitDuringRollout(StoreView view, Batch batch, boolean merges) {
        ReleaseGate.AdmittedPlan plan = gate.admit(
                plan(view, batch, Set.of(), merges ? VersionMerger.Mode.ORDINARY : VersionMerger.Mode.EXCLUSIVE)
                        .requireValid());
        delivery.handOverOpenWrite(view, plan);
        return plan;
    }

    /** Warns if a plan that is queued will revert the rollouts before it. */
    public void checkQueued(ReleaseGate.AdmittedPlan plan) {
        if (!compatibilityLevel().enables(CompatibilityLevel.Behavior.RELEASES_STORE_EDIT))
            QueuedEdits.warnOfReplaced(plan.unwrap());
    }

    private ReleaseGate.AdmittedPlan admitWithoutWaiting(StoreView view, Batch batch) {
        return gate.admit(plan(view, batch).requireValid());
    }

    private ReleaseGate.AdmittedPlan awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {
        if (!plan.files().isEmpty()) delivery.awaitTurn(view, plan);
        return plan;
    }

    /**
     * Plans a batch, passes it through the gate, and prepares its delivery. The caller then commits it with its own records.
     *
     * @param strategy null for the default of the environment
     * @param change the id of the change whose edits these are; empty for none
     */
    public PreparedWrite prepareDelivery(StoreView view, Batch batch, @Nullable WriteStrategy strategy, String change) {
        // Where immediate is only the default strategy, a write ends no rollout that somebody has started.
        VersionMerger.Mode mode =
                strategy == WriteStrategy.IMMEDIATE ? VersionMerger.Mode.URGENT : VersionMerger.Mode.ORDINARY;
        Set<Long> replaced = findLaterRollouts(view, batch, false);
        while (true) {
            ReleaseGate.AdmittedPlan plan =
                    gate.admit(plan(view, batch, replaced, mode).requireValid());
            WriteStrategy chosen = strategy != null
                    ? strategy
                    : plan.files().get(0).environment().delivery().strategyAt(compatibilityLevel());
            RestartPlan restarts = new UndoneRestarts(view, rolloutIndex, compatibilityLevel()).choose(plan, chosen);
            InstanceDelivery.Order order =
                    new InstanceDelivery.Order(plan, chosen, change, Set.copyOf(replaced), restarts);
            boolean endsMore = false;
            if (order.isUrgent()) {
                delivery.handOverOpenWrite(view, plan);
                endsMore = mode == VersionMerger.Mode.URGENT || plan.isUrgent()
                        ? replaced.addAll(findLaterRollouts(view, batch, true)) || addOverlapping(plan, replaced)
                        : replaced.addAll(delivery.findWritesInFlight(view, plan));
            }
            if (!endsMore)
                return delivery.prepare(view, order)
                        .warn(RolloutWarnings.describe(plan.unwrap(), replaced))
                        .warn(UndoneEmergencies.describe(store, plan.unwrap()));
        }
    }

    /** Returns the rollouts that a batch stops by going back before them, and those that are queued behind them. */
    private Set<Long> findLaterRollouts(StoreView view, Batch batch, boolean urgent) {
        Set<Long> later = new TreeSet<>();
        for (FileEdit edit : batch.edits()) {
            if (!(edit instanceof FileEdit.RollBack back) || !stopsRollouts(back, urgent)) continue;
            FileSnapshot snapshot = FileSnapshot.read(view, settingsCache, edit.file());
            if (later.addAll(LaterRollouts.find(snapshot, back.release(), back.intent())))
                later.addAll(merging.rollouts().listQueued(List.of(snapshot)));
        }
        return later;
    }

    private boolean stopsRollouts(FileEdit.RollBack back, boolean urgent) {
        return compatibilityLevel().enables(CompatibilityLevel.Behavior.ROLLBACKS_STOP_ROLLOUTS)
                || (urgent && back.intent() instanceof RollbackIntent.ToRelease);
    }

    private boolean addOverlapping(ReleaseGate.AdmittedPlan plan, Set<Long> replaced) {
        return replaced.addAll(merging.rollouts().listQueued(plan.files()))
                || replaced.addAll(plan.findRunningRollouts());
    }

    /** Works like {@link #prepare}, for writes that are never committed. No lock refuses a draft, whose release may be later or urgent. */
    public PlannedWrites checkDraft(Batch batch) {
        return transactions.run(view -> {
            ReleaseGate.AdmittedPlan plan = admitWithoutWaiting(view, batch);
            return plan.listLocks().isEmpty() ? plan.toWrites() : plan.toWrites(ReleaseMetadata.WAITING);
        });
    }

    /** Works like {@link #prepare}, but waits for no other write. The writes also end the rollouts that the batch overlaps. */
    public PlannedWrites prepareUrgently(Batch batch) {
        return transactions.run(view ->
                prepareDelivery(view, batch, WriteStrategy.IMMEDIATE, "").writes());
    }

    /** Returns the rollout that keeps an ordinary write of this key out of its file; 0 for none. */
    public long findHolder(Coordinate file, String key) {
        return transactions.read(ReadLevel.STALE, view -> merging.rollouts()
                .findHolder(FileSnapshot.read(view, settingsCache, file), key));
    }

    /** Asks the instances about a batch, and publishes nothing. */
    public DryRunVote voteOnDryRun(Batch batch) {
        return transactions.run(view -> voteOnDryRun(
                batch.edits().get(0).file().environment(),
                admit(view, batch).toWrites().operations(),
                view.revision()));
    }

    /** Asks the instances about writes that were planned at this revision and will not be committed. */
    public DryRunVote voteOnDryRun(String environment, List<Operation> writes, long revision) {
        return delivery.voteOnDryRun(environment, writes, revision).warnOfTunedValues(declared, writes, revision);
    }

    /** Returns the writes of a batch on the newest state, for a dry run or a caller that does not retry. */
    public PlannedWrites prepare(Batch batch) {
        return transactions.run(view -> admit(view, batch).toWrites());
    }

    /**
     * The result of a dry run.
     *
     * @param policy the rollout policy that the batch must follow; empty too if an edit is invalid
     */
    public record CheckedBatch(PlannedWrites writes, Optional<PolicyRollout> policy) {}

    /** Works like {@link #prepare}, but reports every invalid edit instead of failing with the first. */
    public CheckedBatch prepareValidEdits(Batch batch) {
        return transactions.run(view -> {
            ReleaseGate.AdmittedPlan plan = awaitTurn(view, gate.admit(plan(view, batch)));
            PlannedWrites writes = plan.toValidWrites(0);
            return new CheckedBatch(writes, writes.failures().isEmpty() ? plan.findPolicy() : Optional.empty());
        });
    }

    /** Returns the warnings about the rollbacks among these edits. Returns none for a refusal, which the write reports. */
    public Optional<String> describeRollbacks(List<FileEdit> edits, ReleaseMetadata metadata) {
        List<FileEdit> rollbacks =
                edits.stream().filter(FileEdit.RollBack.class::isInstance).toList();
        if (rollbacks.isEmpty()) return Optional.empty();
        try {
            Batch batch = new Batch(rollbacks, metadata, Clearance.ROLLOUT);
            return transactions.run(view -> admitWithoutWaiting(view, batch).describeRollback());
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return Optional.empty();
        }
    }

    /** Returns the content that an edit leads to, with the tuned values that it keeps; empty for a deletion. */
    public Bytes resolveContent(StoreView view, FileEdit edit, ReleaseMetadata metadata) {
        BatchPlanner planner =
                new BatchPlanner(Batch.ofOne(edit, metadata, Clearance.FULL), parser, declared, validator);
        return Objects.requireNonNullElse(
                planner.resolve(edit, FileSnapshot.read(view, settingsCache, edit.file()))
                        .bytes(),
                Bytes.EMPTY);
    }

    /** Returns the files of a released write that its undo must change. */
    public List<FileMove> selectRemaining(List<FileMove> write) {
        return transactions.run(view -> new RemainingMoves(view, settingsCache, declared).select(write));
    }

    /** Returns the declared values that a rollback changes below a value that stays. */
    public List<KeyDiff.Entry> listRedeclared(FileSnapshot snapshot, FileEdit edit, ReleaseMetadata metadata) {
        if (snapshot.current() == 0 || !declared.of(snapshot).wasEverTuned()) return List.of();
        StoredRelease restored = new BatchPlanner(
                        Batch.ofOne(edit, metadata, Clearance.FULL), parser, declared, validator)
                .resolve(edit, snapshot)
                .restored();
        return restored == null
                ? List.of()
                : snapshot.readRelease(snapshot.current())
                        .describeRedeclared(restored, edit.file().file(), NodeLimits.parsing());
    }

    /** Fails unless a batch is valid and passes the gate. Does not wait for other writes. */
    private void requireAdmitted(StoreView view, Batch batch) {
        gate.admit(plan(view, batch, findLaterRollouts(view, batch, false), VersionMerger.Mode.ORDINARY)
                .requireValid());
    }

    /** Returns why a batch takes an approval or an emergency; null if it does not. */
    public @Nullable String findRestriction(StoreView view, Batch batch) {
        try {
            requireAdmitted(view, batch);
            return null;
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            // Fails again if an approval would not help.
            requireAdmitted(view, new Batch(batch.edits(), batch.metadata(), Clearance.FULL));
            return e.getMessage();
        }
    }

    /** Returns the rollouts that an urgent release of a batch would end. */
    public Set<Long> findOverlappingRollouts(StoreView view, Batch batch) {
        Set<Long> replaced = findLaterRollouts(view, batch, false);
        while (true) {
            Plan plan = plan(view, batch, replaced, VersionMerger.Mode.URGENT).requireValid();
            if (!addOverlapping(gate.admit(plan), replaced)) return replaced;
        }
    }

    /** Returns the rollout policy that a valid batch must follow. */
    public Optional<PolicyRollout> findPolicy(Batch batch) {
        return transactions.run(view -> admitWithoutWaiting(view, batch).findPolicy());
    }

    /**
     * Returns what releasing a content would do. A problem of the content is part of the result.
     *
     * @param base the release that the content was made from; 0 for none
     */
    public CheckResult preview(Coordinate file, Bytes content, long base, ReleaseMetadata metadata) {
        Batch batch = Batch.ofOne(
                new FileEdit.Put(file, base == 0 ? ReleaseMetadata.ANY_BASE : base, content), metadata, Clearance.FULL);
        return transactions.run(view -> {
            ContentPreview preview = new ContentPreview(FileSnapshot.read(view, settingsCache, file), base);
            try {
                Plan plan = plan(view, batch).requireValid();
                return preview.describe(plan.files().get(0), gate.admit(plan).findPolicy());
            } catch (AttuneException e) {
                return preview.describeRefusal(e);
            }
        });
    }

    /**
     * Encrypts the secrets of a content that is stored before it is released, as in a change. A failure names the file.
     *
     * @param plaintext whether to leave an unmarked value in plaintext although it replaces a secret
     */
    public Document encryptSecrets(Coordinate file, Format format, Bytes content, boolean plaintext, ReadLevel level) {
        try {
            Document encrypted = transactions.read(
                    level,
                    view -> parser.parse(
                            FileSnapshot.read(view, settingsCache, file).withFormat(format), content, plaintext));
            ParsedContents.offer(encrypted);
            return encrypted;
        } catch (AttuneException e) {
            throw new AttuneException(e.code(), file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the edits of a change, each merged with the releases that its file has had since. An edit that overlaps with them is returned as it
     * is, so that its plan fails with {@code CONFLICT}.
     */
    public List<FileEdit> rebase(List<FileEdit> edits) {
        return transactions.run(view -> edits.stream()
                .map(each -> EditRebaser.rebase(FileSnapshot.read(view, settingsCache, each.file()), each)
                        .orElse(each))
                .toList());
    }

    /** Returns the files of the edits that {@link #rebase} cannot merge, and of those whose canary rule is outdated. */
    public List<Coordinate> findConflicts(List<FileEdit> edits) {
        return transactions.run(view -> edits.stream()
                .filter(each -> conflicts(FileSnapshot.read(view, settingsCache, each.file()), each))
                .map(FileEdit::file)
                .toList());
    }

    private boolean conflicts(FileSnapshot snapshot, FileEdit edit) {
        return EditRebaser.rebase(snapshot, edit).isEmpty()
                || ReviewedCanaries.isOutdated(snapshot, edit)
                || (edit instanceof FileEdit.ReleaseCanary canary
                        && validator.undoesWrite(snapshot, canary.ruleName()));
    }

    /** Returns the level whose defaults writes follow. */
    public CompatibilityLevel compatibilityLevel() {
        return store.compatibilityLevel();
    }

    private Plan plan(StoreView view, Batch batch) {
        return plan(view, batch, Set.of(), VersionMerger.Mode.ORDINARY);
    }

    private Plan plan(StoreView view, Batch batch, Set<Long> replaced, VersionMerger.Mode mode) {
        store.requireFeatureIf(batch.edits().size() > SMALL_BATCH_FILES, ClusterFeature.LARGE_CHANGES);
        BatchPlanner planner = new BatchPlanner(batch, parser, declared, validator);
        Plan plan = planner.plan(view, settingsCache, replaced);
        plan.checkRules(rules);
        ScheduleWarnings.checkWrite(view, plan);
        return new VersionMerger(merging, plan, planner.pending(), replaced, mode).merge();
    }
}

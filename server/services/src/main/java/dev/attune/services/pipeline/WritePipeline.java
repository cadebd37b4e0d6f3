package dev.attune.services.pipeline;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.memory.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.RolloutId;
import dev.attune.services.audit.Audit;
import dev.attune.services.checks.ContentChecker;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.TunedKey;
import dev.attune.services.imports.ReferenceBinder;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.policies.PolicyFiles;
import dev.attune.services.policies.PolicyRollout;
import dev.attune.services.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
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
 *       schemas.
 *   <li><b>Gate.</b> {@link ReleaseGate} checks freezes, approvals and rollout policies. Only its result can be turned into writes, so the
 *       compiler enforces the order.
 *   <li><b>Delivery.</b> The writes are committed in one transaction: by {@link #write} with an audit record, or by a change, a rollout or a
 *       tuning policy with its own records. If instances must vote first, that transaction only stores the releases and starts a rollout,
 *       and the caller waits for its outcome.
 * </ol>
 *
 * <p>The first two steps only read, so a dry run is the same code without the third. Nothing is locked. The transaction compares the revisions
 * that the plan depends on, and {@link Transactions} repeats all three steps if another writer was faster. While instances vote on
 * a file, its next writer waits, and then plans again. Thread-safe; blocks.
 */
public final class WritePipeline {
    private static final int SMALL_BATCH_FILES = 40;
    // With a vote and its outcome after it, a response still comes within the ten seconds that the command line allows.
    private static final long QUEUE_MILLIS = 4_000;

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final Audit audit;
    private final ContentParser parser;
    private final DeclaredValues declared;
    private final EditValidator validator;
    private final ReleaseGate gate;
    private final RolloutDelivery rollouts;
    private final FileSnapshot.SettingsCache settingsCache = new FileSnapshot.SettingsCache();

    public WritePipeline(
            KeyspaceClient store,
            Audit audit,
            Secrets secrets,
            PolicyFiles policies,
            ContentChecker checker,
            RolloutDelivery rollouts) {
        this.rollouts = rollouts;
        this.store = store;
        this.transactions = new Transactions(store);
        this.audit = audit;
        this.parser = new ContentParser(secrets, store::compatibilityLevel);
        this.declared = new DeclaredValues(store, policies);
        this.validator = new EditValidator(store, checker);
        this.gate = new ReleaseGate(new RolloutRules(secrets, policies), audit, store::compatibilityLevel);
    }

    /**
     * Applies one edit for all instances. The call is idempotent: a content that is already current makes no release.
     *
     * @param attached further writes, which are skipped if the file does not change. They share its transaction unless instances vote
     * @param strategy null for the default of the environment
     */
    public PublishResult write(
            FileEdit edit, ReleaseMetadata metadata, List<Operation> attached, @Nullable WriteStrategy strategy) {
        Committed committed = transactions.runOptimistically(
                view -> toCommit(view, edit, metadata, attached, strategy).runIn(view));
        if (committed.rollout == null) return committed.result;
        DeliveryStatus status = awaitOutcome(committed.rollout);
        if (!attached.isEmpty()) store.run(new Operation.Txn(List.of(), attached, List.of()));
        return committed.result.with(status);
    }

    /** Makes the first attempt of {@link #write}, unless instances must vote; see {@link Transactions#tryWithoutWaiting}. */
    public CompletableFuture<Optional<PublishResult>> tryWrite(
            FileEdit edit, ReleaseMetadata metadata, List<Operation> attached, @Nullable WriteStrategy strategy) {
        return transactions
                .tryWithoutWaiting(view -> toCommit(view, edit, metadata, attached, strategy))
                .thenApply(done -> done.map(Committed::result));
    }

    private record Committed(PublishResult result, @Nullable RolloutId rollout) {}

    private Transactions.Commit<Committed> toCommit(
            StoreView view,
            FileEdit edit,
            ReleaseMetadata metadata,
            List<Operation> attached,
            @Nullable WriteStrategy strategy) {
        Batch batch = Batch.ofOne(edit, metadata, strategy == null ? Clearance.NONE : Clearance.ROLLOUT);
        Plan plan = plan(view, batch).requireValid();
        ReleaseGate.AdmittedPlan admitted = awaitTurn(view, gate.admit(plan));
        PlannedWrites writes = planDelivery(view, admitted, strategy, "");
        if (writes.rollout() != null) view.beforeWaiting();
        FilePlan move = writes.moves().get(0).plan();
        List<Operation> operations = new ArrayList<>(writes.operations());
        if (move instanceof FilePlan.Unchanged) {
            view.requireCurrent();
        } else {
            String author = batch.metadata().author();
            operations.add(audit.record(
                    author,
                    edit.auditAction(),
                    edit.auditTarget(),
                    batch.metadata().message()));
            if (strategy != null)
                admitted.describePolicy()
                        .ifPresent(policy -> operations.add(audit.record(
                                author,
                                "policy.override",
                                edit.auditTarget(),
                                "strategy " + strategy.word() + " overrides " + policy)));
            if (writes.rollout() == null) operations.addAll(attached);
        }
        LongFunction<PublishResult> result = describe(plan.files().get(0), move);
        return new Transactions.Commit<>(
                writes.conditions(), operations, revision -> new Committed(result.apply(revision), writes.rollout()));
    }

    /** Reads what the result needs before the commit, after which the attempt must not be repeated. */
    private static LongFunction<PublishResult> describe(Plan.PlannedEdit file, FilePlan move) {
        List<TunedKey> tuned = file.resolved().tuning().kept();
        if (move instanceof FilePlan.Publish made) {
            Set<String> unresolved = ReferenceBinder.findUnresolved(file.snapshot(), made.open());
            return revision ->
                    new PublishResult(made.at(revision), true, revision, unresolved, tuned, DeliveryStatus.NONE);
        }
        Release current = move instanceof FilePlan.Unchanged same
                ? file.snapshot().readRelease(same.release()).release()
                : null;
        return revision -> new PublishResult(current, false, revision, Set.of(), tuned, DeliveryStatus.NONE);
    }

    /** Plans a batch and passes it through the gate, for a caller that delivers it with {@link StoreView#commit}. */
    public ReleaseGate.AdmittedPlan admit(StoreView view, Batch batch) {
        return awaitTurn(view, admitWithoutWaiting(view, batch));
    }

    /** Works like {@link #admit}, for a caller that has its own way to handle a file that a rollout is changing. */
    public ReleaseGate.AdmittedPlan admitWithoutWaiting(StoreView view, Batch batch) {
        return gate.admit(plan(view, batch).requireValid());
    }

    /** If another ordinary write is being delivered to one of the files, waits for it and ends this attempt. */
    private ReleaseGate.AdmittedPlan awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {
        for (long number : plan.findRunningRollouts()) {
            view.beforeWaiting();
            RolloutId running = new RolloutId(plan.files().get(0).file().environment(), number);
            if (rollouts.awaitWrite(running, QUEUE_MILLIS - view.elapsedMillis())) throw view.outdated();
        }
        return plan;
    }

    /**
     * Returns the writes that deliver a plan. If they start a rollout, call {@link #awaitOutcome} after the commit.
     *
     * @param strategy null for the default of the environment
     * @param change the id of the change whose edits these are; empty for none
     */
    public PlannedWrites planDelivery(
            StoreView view, ReleaseGate.AdmittedPlan plan, @Nullable WriteStrategy strategy, String change) {
        WriteStrategy chosen = strategy != null
                ? strategy
                : plan.files().get(0).environment().delivery().strategyAt(compatibilityLevel());
        if (chosen == WriteStrategy.IMMEDIATE || !plan.allowsVote()) return plan.toWrites();
        return rollouts.plan(view, plan, chosen, change).orElseGet(plan::toWrites);
    }

    /** Waits for the instances; see {@link RolloutDelivery#awaitOutcome}. */
    public DeliveryStatus awaitOutcome(RolloutId rollout) {
        RequestMemory.releaseBeforeWait();
        return rollouts.awaitOutcome(rollout);
    }

    /** Returns the writes of a batch on the newest state, for a dry run or a caller that does not retry. */
    public PlannedWrites prepare(Batch batch) {
        return transactions.run(view -> admit(view, batch).toWrites());
    }

    /** Works like {@link #prepare}, but reports every invalid edit instead of failing with the first. */
    public PlannedWrites prepareValidEdits(Batch batch) {
        return transactions.run(
                view -> awaitTurn(view, gate.admit(plan(view, batch))).toValidWrites(0));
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
            return transactions.read(
                    level,
                    view -> parser.parse(
                            FileSnapshot.read(view, settingsCache, file).withFormat(format), content, plaintext));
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

    /** Returns the files of the edits that {@link #rebase} cannot merge. */
    public List<Coordinate> findConflicts(List<FileEdit> edits) {
        return transactions.run(view -> edits.stream()
                .filter(each -> EditRebaser.rebase(FileSnapshot.read(view, settingsCache, each.file()), each)
                        .isEmpty())
                .map(FileEdit::file)
                .toList());
    }

    /** Returns the level whose defaults writes follow. */
    public CompatibilityLevel compatibilityLevel() {
        return store.compatibilityLevel();
    }

    private Plan plan(StoreView view, Batch batch) {
        store.requireFeatureIf(batch.edits().size() > SMALL_BATCH_FILES, ClusterFeature.LARGE_CHANGES);
        return new BatchPlanner(batch, parser, declared, validator).plan(view, settingsCache);
    }
}

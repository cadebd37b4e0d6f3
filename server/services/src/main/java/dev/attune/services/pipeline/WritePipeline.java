package dev.attune.services.pipeline;

import dev.attune.config.settings.WriteStrategy;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.audit.Audit;
import dev.attune.services.checks.ContentChecker;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.outcomes.RolloutIndexCache;
import dev.attune.services.policies.InstanceReader;
import dev.attune.services.policies.PolicyFiles;
import dev.attune.services.rules.RuleChecker;
import dev.attune.services.secrets.Secrets;
import java.util.Optional;
import java.util.Set;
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
 *   <li><b>Delivery.</b> The writes are committed in one transaction: by {@link FileWriter} with an audit record, or by a change, a rollout or a
 *       tuning policy with its own records. {@link InstanceDelivery} asks the instances before that, and waits for their reports after it.
 * </ol>
 *
 * <p>{@link BatchAdmitter} takes the first two steps, and locks nothing. The transaction compares the revisions that the plan depends on, and
 * {@link Transactions} repeats all three steps if another writer was faster. While the outcome of a write is open, the next writer of its file
 * waits, and then plans again. An urgent write does not wait. {@link WriteChecks} lists the checks that only warn. Thread-safe; blocks.
 */
public final class WritePipeline {
    final BatchAdmitter admitter;
    final InstanceDelivery delivery;
    private final Transactions transactions;
    final Audit audit;

    public WritePipeline(
            KeyspaceClient store,
            Audit audit,
            Secrets secrets,
            PolicyFiles policies,
            ContentChecker checker,
            InstanceReader instances,
            InstanceDelivery delivery) {
        this.admitter = new BatchAdmitter(store, audit, secrets, policies, checker, instances);
        this.delivery = delivery;
        this.transactions = new Transactions(store);
        this.audit = audit;
    }

    public DecidedWrite decide(StoreView view, Batch batch, DeliveryRequest request) {
        return new DecidedWrite(prepareDelivery(view, batch, request.strategy(), request.change()));
    }

    /**
     * Plans a batch, passes it through the gate, and prepares its delivery. The caller then commits it with its own records.
     *
     * @param strategy null for the default of the environment
     * @param change the id of the change whose edits these are; empty for none
     */
    private PreparedWrite prepareDelivery(
            StoreView view, Batch batch, @Nullable WriteStrategy strategy, String change) {
        // Where immediate is only the default strategy, a write ends no rollout that somebody has started.
        VersionMerger.Mode mode =
                strategy == WriteStrategy.IMMEDIATE ? VersionMerger.Mode.URGENT : VersionMerger.Mode.ORDINARY;
        Set<Long> replaced = admitter.findLaterRollouts(view, batch);
        Optional<IncidentRepair> repair = Optional.empty();
        for (boolean isFirst = true; ; isFirst = false) {
            ReleaseGate.AdmittedPlan plan = admitter.admit(view, batch, replaced, mode);

            WriteStrategy chosen = strategy != null
                    ? strategy
                    : plan.files().get(0).environment().delivery().strategyOrDefault();
            RestartPlan restarts = new UndoneRestarts(view, admitter.rolloutIndex).choose(plan, chosen);
            InstanceDelivery.Order order = new InstanceDelivery.Order(
                    plan, chosen, change, Set.copyOf(replaced), restarts, chooseChecks(plan, strategy, chosen), false);
            if (isFirst) repair = delivery.findRepair(view, order);
            if (repair.isPresent()) order = order.asRepair();
            boolean endsMore = false;
            if (order.isUrgent()) {
                delivery.handOverOpenWrite(view, plan);
                endsMore = mode == VersionMerger.Mode.URGENT || plan.isUrgent()
                        ? admitter.addOverlapping(plan, replaced)
                        : replaced.addAll(delivery.findWritesInFlight(view, plan));
            }
            if (endsMore) continue;
            if (order.checks().hasTest()) admitter.effects.requireVisible(view, plan.unwrap());
            PreparedWrite write = delivery.prepare(view, order);
            return repair.map(each -> each.mark(write, audit)).orElse(write).with(order.checks());
        }
    }

    /** A change that names no strategy follows its rollout policy. */
    private static RequiredChecks chooseChecks(
            ReleaseGate.AdmittedPlan plan, @Nullable WriteStrategy named, WriteStrategy chosen) {
        RequiredChecks checks = RequiredChecks.of(plan, chosen);
        return checks == RequiredChecks.CANARY
                        && named == null
                        && plan.releasesChange()
                        && plan.findPolicy().isPresent()
                ? RequiredChecks.STAGES
                : checks;
    }

    /** Plans a batch and passes it through the gate, for a caller that delivers it with {@link StoreView#commit}. */
    public ReleaseGate.AdmittedPlan admit(StoreView view, Batch batch) {
        return awaitTurn(view, admitter.admit(view, batch));
    }

    ReleaseGate.AdmittedPlan awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {
        if (!plan.files().isEmpty()) delivery.awaitTurn(view, plan);
        return plan;
    }

    /** Works like {@link #admit}, for a caller that has its own way to handle a file that a rollout is changing. */
    public ReleaseGate.AdmittedPlan admitDuringRollout(StoreView view, Batch batch, boolean merges) {
        ReleaseGate.AdmittedPlan plan = admitter.admit(
                view, batch, Set.of(), merges ? VersionMerger.Mode.ORDINARY : VersionMerger.Mode.EXCLUSIVE);
        delivery.handOverOpenWrite(view, plan);
        return plan;
    }

    /** Works like {@link #admit}, for a caller that waits in {@link #startInTurn}. */
    public ReleaseGate.AdmittedPlan admitRollout(StoreView view, Batch batch) {
        return admitter.admit(view, batch);
    }

    /** See {@link InstanceDelivery#findRepair}. */
    public Optional<IncidentRepair> findRepair(StoreView view, InstanceDelivery.Order order) {
        return delivery.findRepair(view, order);
    }

    /** See {@link InstanceDelivery#startInTurn}. */
    public <T> T startInTurn(
            StoreView view,
            InstanceDelivery.Order order,
            boolean queued,
            Function<Optional<Strategy.Progressive>, T> start) {
        if (order.checks().hasTest())
            admitter.effects.requireVisible(view, order.plan().unwrap());
        return delivery.startInTurn(view, order, queued, start);
    }

    /** Returns the writes of a batch on the newest state, for a caller that does not retry. */
    public PlannedWrites prepare(Batch batch) {
        return transactions.run(
                view -> awaitTurn(view, admitter.admitDraft(view, batch)).toWrites());
    }

    /** Works like {@link #prepare}, but waits for no other write. The writes also end the rollouts that the batch overlaps. */
    public PlannedWrites prepareUrgently(Batch batch) {
        return transactions.run(view ->
                prepareDelivery(view, batch, WriteStrategy.IMMEDIATE, "").writes());
    }

    /** Returns the checks that a caller must run after it has committed a write itself. */
    public WriteChecks checks() {
        return admitter.checks;
    }

    public DeclaredValues declared() {
        return admitter.declared;
    }

    public RuleChecker rules() {
        return admitter.rules;
    }

    /** Returns the index of past rollouts, for the other services on the same keyspace. */
    public RolloutIndexCache rolloutIndex() {
        return admitter.rolloutIndex;
    }
}

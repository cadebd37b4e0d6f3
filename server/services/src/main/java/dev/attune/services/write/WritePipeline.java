package dev.attune.services.write;

import dev.attune.config.settings.WriteStrategy;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.checks.ContentChecker;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.course.IncidentRepair;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.course.UndoneRestarts;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.BatchPlanner;
import dev.attune.services.write.plan.EditRebaser;
import dev.attune.services.write.plan.VersionMerger;
import dev.attune.services.write.warnings.WriteChecks;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The one way to change what instances get.
 *
 * <p>Every write is a {@link Batch} of {@link FileEdit}s, whether it comes from a route, a session, a compatibility API, a change request, a
 * rollout or a tuning policy. The service that builds the batch has already checked the caller's permissions, because even the errors of a plan
 * can reveal contents. The batch then takes these steps on one {@link StoreView} of the store:
 *
 * <ol>
 *   <li><b>Plan.</b> {@link BatchPlanner} computes the new contents, keeps secrets encrypted and tuned values tuned, follows imports and checks
 *       schemas. {@link VersionMerger} copies the changed keys into the versions of rollouts and canary rules.
 *   <li><b>Gate.</b> {@link ReleaseGate} checks freezes, approvals and rollout policies. Only its result can be turned into writes, so the
 *       compiler enforces the order.
 *   <li><b>Course.</b> {@link InstanceDelivery} chooses whether the write waits, and whether it is stored, voted on or tested.
 *   <li><b>Record.</b> The caller commits the writes in one transaction with its own records, as {@link FileWriter} does for one file.
 * </ol>
 *
 * <p>{@link BatchAdmitter} takes the first two steps, and locks nothing. The transaction compares the revisions that the plan depends on, and
 * {@link Transactions} repeats all steps after a wait, or if another writer was faster. {@link DryRuns} leaves out the last step.
 * {@link WriteChecks} lists the checks that only warn. Thread-safe; blocks.
 */
public final class WritePipeline {
    final BatchAdmitter admitter;
    final InstanceDelivery delivery;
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
        this.audit = audit;
    }

    /** Plans a batch, passes it through the gate, and finds its checks and the rollouts that it ends. */
    public SubmittedWrite submit(StoreView view, Batch batch, DeliveryRequest request) {
        boolean isDirect = request.kind() == DeliveryRequest.Kind.DIRECT;
        Set<Long> ended = isDirect ? admitter.findLaterRollouts(view, batch) : Set.of();
        DeliveryOrder order = admit(view, batch, request, ended);
        if (request.handlesRollouts()) delivery.collectWritesInFlight(view, order.plan());
        if (!isDirect) return new SubmittedWrite(this, view, order);

        if (order.isOutdated() && delivery.isInQueue(view, order)) {
            Optional<Batch> merged = EditRebaser.rebaseWaiting(order.plan().unwrap());
            if (merged.isPresent()) return submit(view, merged.get(), request);
        }
        Optional<IncidentRepair> repair = delivery.findRepair(view, order);
        while (addOvertaken(view, order.asRepair(repair), ended)) order = admit(view, batch, request, ended);
        return new SubmittedWrite(this, view, order.asRepair(repair));
    }

    private DeliveryOrder admit(StoreView view, Batch batch, DeliveryRequest request, Set<Long> ended) {
        ReleaseGate.AdmittedPlan plan = admitter.admit(view, batch, ended, request.toMergeMode());
        WriteStrategy strategy = Objects.requireNonNullElse(
                request.strategy(),
                plan.files().getFirst().environment().delivery().strategyOrDefault());
        RestartPlan restarts = new UndoneRestarts(view, admitter.rolloutIndex).choose(plan, strategy);
        RequiredChecks checks = RequiredChecks.of(plan, strategy);
        // A change that names no strategy follows its rollout policy.
        if (checks == RequiredChecks.CANARY
                && request.strategy() == null
                && plan.releasesChange()
                && plan.findPolicy().isPresent()) checks = RequiredChecks.STAGES;
        return new DeliveryOrder(plan, request, strategy, Set.copyOf(ended), restarts, checks, null);
    }

    /** Adds the rollouts that an urgent write ends. Returns whether any is new, so that the write needs another plan. */
    private boolean addOvertaken(StoreView view, DeliveryOrder order, Set<Long> ended) {
        if (!order.overtakes()) return false;
        Set<Long> writes = delivery.collectWritesInFlight(view, order.plan());
        return order.request().toMergeMode() == VersionMerger.Mode.URGENT
                        || order.plan().isUrgent()
                ? admitter.addOverlapping(order.plan(), ended)
                : ended.addAll(writes);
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

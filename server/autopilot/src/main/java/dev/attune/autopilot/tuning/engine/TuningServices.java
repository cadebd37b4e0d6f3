package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.write.BatchQueries;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.tuning.policy.Action;
import java.time.Clock;

/**
 * The services that run policies.
 *
 * @param pipeline plans releases
 * @param rollouts runs the changes that are not immediate
 * @param cachedPolicies reads and caches releases and their policies
 */
public record TuningServices(
        KeyspaceClient reads,
        InstanceReader instances,
        WritePipeline pipeline,
        RolloutOperations rollouts,
        Audit audit,
        PolicySignals signals,
        PolicyCache cachedPolicies,
        TuningMetrics metrics,
        Clock clock) {
    /** Returns the writes of a batch that no instance votes on. An urgent one waits for no other write, and ends the rollouts of its keys. Blocks. */
    PlannedWrites plan(Batch batch, boolean urgent) {
        DeliveryRequest request = urgent
                ? DeliveryRequest.direct(WriteStrategy.IMMEDIATE, "")
                : DeliveryRequest.of(DeliveryRequest.Kind.UNVOTED);
        return new Transactions(reads)
                .run(view -> pipeline.submit(view, batch, request).prepare().writes());
    }

    /** Returns the rollout that keeps an immediate change of a key out of its file; 0 for none. Blocks. */
    long findHolder(AppView view, Coordinate file, String key) {
        return view.lockedBy(file) == 0 ? 0 : new BatchQueries(pipeline).findHolder(file, key);
    }

    /** Returns which rollout a policy must wait for; empty if none. A change in stages needs the whole file. */
    public String describeLock(PolicyContext at) {
        LoadedPolicy policy = at.policy();
        boolean staged = at.strategy() == Action.Strategy.PROGRESSIVE;
        long rollout = staged ? at.view().lockedBy(policy.target()) : findHolder(at.view(), policy.target(), at.key());
        return rollout == 0 ? "" : "rollout " + rollout + " moves " + policy.target();
    }
}

package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.ForecastGroup;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import java.util.List;
import java.util.function.Function;

/** Asks the instances about a write, once {@link CheckedDelivery} has decided how. It is called on worker threads; the methods block. */
interface WriteVotes {
    /**
     * A write on which the instances of a scope vote.
     *
     * @param plan describes the write as the rollout that it can become
     */
    record Ballot(StoreView view, DeliveryOrder order, InstanceScope scope, RolloutPlan plan, ProposedWrite proposal) {}

    /** The responses to a dry run. */
    record DryRunResult(FleetTally votes, List<ForecastGroup> forecasts) {}

    /** Returns false only if the scope certainly has no voting instance. */
    boolean mayHaveVoters(StoreView view, InstanceScope scope);

    /** Warns of the instances that a rollout would not find. */
    void warnOfUnannounced(StoreView view, InstanceScope scope);

    DryRunResult runDry(InstanceScope scope, ProposedWrite proposal, long revision, WriteTimeouts timeouts);

    /** Holds the vote, and fails if the instances refuse the write. */
    FleetTally vote(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal);

    /** Holds the vote, and then publishes the write with a {@link CheckedWrite}. */
    DeliveryStatus deliver(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal);
}

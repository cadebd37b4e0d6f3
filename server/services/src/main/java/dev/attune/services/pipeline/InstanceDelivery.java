package dev.attune.services.pipeline;

import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.keyspace.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The part of a delivery that involves the instances. The {@link WritePipeline} calls it on worker threads; the methods block. */
public interface InstanceDelivery {
    /** The delivery of a node without instances, which the default methods describe. */
    InstanceDelivery NONE = new InstanceDelivery() {};

    /**
     * A plan, and how to deliver it.
     *
     * @param change the id of the change whose edits these are; empty for none
     * @param replaced the rollouts that an urgent write ends. The plan was made as if they had ended
     * @param restarts those of the write that it undoes. If none are requested, the environment decides
     * @param isRepair whether the write comes during an incident
     */
    record Order(
            ReleaseGate.AdmittedPlan plan,
            WriteStrategy strategy,
            String change,
            Set<Long> replaced,
            RestartPlan restarts,
            RequiredChecks checks,
            boolean isRepair) {
        /** Returns whether the write waits for no other write. */
        public boolean isUrgent() {
            if (isRepair || plan.isUrgent() || strategy == WriteStrategy.IMMEDIATE) return true;
            // An edit of a canary rule needs its file for itself, so it would end the tests of other keys too.
            return checks.isUrgent() && !plan.editsRule();
        }

        public Order asRepair() {
            RequiredChecks shorter = checks.hasTest() ? RequiredChecks.INCIDENT : checks;
            return new Order(plan, strategy, change, replaced, restarts, shorter, true);
        }
    }

    /** Returns the rollouts that lock a file of the plan and only deliver an ordinary write. An urgent write replaces them. */
    default Set<Long> findWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return Set.of();
    }

    /**
     * If the outcome of an ordinary write to one of the files is open, waits for it and ends the attempt. Fails with {@code OVERLOADED} after
     * a few seconds.
     */
    default void awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {}

    /**
     * If a checked write has locked one of the files, gives it a moment to end, hands it over to a rollout, and ends the attempt. A caller
     * that does not wait for its turn then has to deal only with rollouts.
     */
    default void handOverOpenWrite(StoreView view, ReleaseGate.AdmittedPlan plan) {}

    /** Returns the incident that a write of a protected environment may repair. It asks the leader. */
    default Optional<IncidentRepair> findRepair(StoreView view, Order order) {
        return Optional.empty();
    }

    /** Returns the writes of an order, and how to commit them. Writes nothing. */
    default PreparedWrite prepare(StoreView view, Order order) {
        return new PreparedWrite(order.plan(), order.plan().toWrites(), DeliveryStatus.NONE);
    }

    /**
     * Starts a rollout when its turn has come, as {@link #prepare} delivers a write. The rollout holds the vote itself.
     *
     * @param queued whether the rollout waits for other rollouts of its files, so that its writer need not
     * @param start stores the rollout. It gets the strategy of the test on a canary, unless the write gets none
     */
    default <T> T startInTurn(
            StoreView view, Order order, boolean queued, Function<Optional<Strategy.Progressive>, T> start) {
        return start.apply(Optional.empty());
    }

    /** Asks the instances about writes that were planned at this revision and will not be committed. Warns if an expected application has no vote. */
    default DryRunVote voteOnDryRun(String environment, List<Operation> writes, long revision, Set<String> expected) {
        return DryRunVote.NO_VOTERS;
    }
}

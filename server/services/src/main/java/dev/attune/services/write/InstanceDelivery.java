package dev.attune.services.write;

import dev.attune.rollout.plan.Strategy;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.IncidentRepair;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The part of a delivery that involves the instances. The {@link WritePipeline} calls it on worker threads; the methods block. */
public interface InstanceDelivery {
    /** The delivery of a node without instances, which the default methods describe. */
    InstanceDelivery NONE = new InstanceDelivery() {};

    /** Stores a rollout, which holds the vote itself. */
    @FunctionalInterface
    interface RolloutStarter<T> {
        /** @param test the strategy of the test on a canary, unless the write gets none */
        T start(DeliveryOrder order, Optional<Strategy.Progressive> test);
    }

    /**
     * Returns the rollouts that lock a file of the plan and only deliver an ordinary write. If a checked write has such a lock, it gets a moment
     * to end, and is then handed over to a rollout, which ends the attempt. So a caller that does not wait has to deal only with rollouts.
     */
    default Set<Long> collectWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return Set.of();
    }

    /** Returns whether an earlier attempt has put the write into the queue. */
    default boolean isInQueue(StoreView view, DeliveryOrder order) {
        return false;
    }

    /** Returns the incident that a write of a protected environment may repair. It asks the leader. */
    default Optional<IncidentRepair> findRepair(StoreView view, DeliveryOrder order) {
        return Optional.empty();
    }

    /** Returns the writes of an order when its turn has come, and how to commit them. A wait ends the attempt. */
    default PreparedWrite prepare(StoreView view, DeliveryOrder order) {
        return new PreparedWrite(order.plan(), order.plan().toWrites(), DeliveryStatus.NONE);
    }

    /** Works like {@link #prepare}, for an order whose caller stores its rollout. */
    default <T> T startRollout(StoreView view, DeliveryOrder order, RolloutStarter<T> starter) {
        return starter.start(order, Optional.empty());
    }

    /**
     * Asks the instances about writes that will not be committed, and finds out whether they could be tested.
     *
     * @param files the stored state of the written files
     * @param expected the applications that get a warning if they have no vote
     */
    default DryRunVote voteOnDryRun(
            List<FileSnapshot> files, ProposedWrite proposal, long revision, boolean editsRule, Set<String> expected) {
        return DryRunVote.NO_VOTERS;
    }
}

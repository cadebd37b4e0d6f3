package dev.attune.services.pipeline;

import dev.attune.config.release.RolloutLock;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.subscribe.ProposedWrite;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a delivery that involves the instances. The {@link WritePipeline} calls it on worker threads; the methods block. */
public interface InstanceDelivery {
    /** The delivery of a node without instances, which the default methods describe. */
    InstanceDelivery NONE = new InstanceDelivery() {};

    /**
     * A plan, and how to deliver it.
     *
     * @param replaced the rollouts that an urgent write ends. The plan was made as if they had ended
     * @param restarts those of the write that it undoes. If none are requested, the environment decides
     * @param repair null unless the write comes during an incident
     */
    record Order(
            ReleaseGate.AdmittedPlan plan,
            DeliveryRequest request,
            WriteStrategy strategy,
            Set<Long> replaced,
            RestartPlan restarts,
            RequiredChecks checks,
            @Nullable IncidentRepair repair) {
        /** Returns the id of the change whose edits these are; empty for none. */
        public String change() {
            return request.change();
        }

        public boolean isProtected() {
            return plan.files().getFirst().environment().delivery().protect();
        }

        public boolean isRepair() {
            return repair != null;
        }

        /** Returns whether the write skips the queue. */
        public boolean isUrgent() {
            if (isRepair() || plan.isUrgent() || strategy == WriteStrategy.IMMEDIATE) return true;
            // An edit of a canary rule needs its file for itself, so it would end the tests of other keys too.
            return checks.isUrgent() && !plan.editsRule();
        }

        /** Returns whether the write also ends the open writes of its keys, instead of waiting for them. */
        public boolean overtakes() {
            return request.kind() == DeliveryRequest.Kind.DIRECT && isUrgent();
        }

        /** Returns whether the caller stores a rollout for the write. */
        public boolean isRollout() {
            return request.kind() == DeliveryRequest.Kind.ROLLOUT || request.handlesRollouts();
        }

        /** Returns whether that rollout is queued behind others, so that its writer need not wait. */
        public boolean isQueuedRollout() {
            return request.handlesRollouts() && !plan.findRunningRollouts().isEmpty();
        }

        /** Returns whether an edit names a base release that is no longer current. */
        public boolean isOutdated() {
            return plan.unwrap().files().stream()
                    .anyMatch(each -> EditRebaser.isOutdated(
                            each.snapshot(), each.resolved().edit()));
        }

        /** Returns the locks on the files of the write, whichever keys they are for, without those that it ends. */
        public List<RolloutLock> listOtherLocks() {
            return plan.files().stream()
                    .flatMap(each -> each.pointer().stream())
                    .flatMap(pointer -> pointer.locks().stream())
                    .filter(lock -> !replaced.contains(lock.rollout()))
                    .toList();
        }

        Order asRepair(Optional<IncidentRepair> found) {
            if (found.isEmpty()) return this;
            RequiredChecks shorter = checks.hasTest() ? RequiredChecks.INCIDENT : checks;
            return new Order(plan, request, strategy, replaced, restarts, shorter, found.get());
        }
    }

    /** Stores a rollout, which holds the vote itself. */
    @FunctionalInterface
    interface RolloutStarter<T> {
        /** @param test the strategy of the test on a canary, unless the write gets none */
        T start(Order order, Optional<Strategy.Progressive> test);
    }

    /**
     * Returns the rollouts that lock a file of the plan and only deliver an ordinary write. If a checked write has such a lock, it gets a moment
     * to end, and is then handed over to a rollout, which ends the attempt. So a caller that does not wait has to deal only with rollouts.
     */
    default Set<Long> collectWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return Set.of();
    }

    /** Returns whether an earlier attempt has put the write into the queue. */
    default boolean isInQueue(StoreView view, Order order) {
        return false;
    }

    /** Returns the incident that a write of a protected environment may repair. It asks the leader. */
    default Optional<IncidentRepair> findRepair(StoreView view, Order order) {
        return Optional.empty();
    }

    /** Returns the writes of an order when its turn has come, and how to commit them. A wait ends the attempt. */
    default PreparedWrite prepare(StoreView view, Order order) {
        return new PreparedWrite(order.plan(), order.plan().toWrites(), DeliveryStatus.NONE);
    }

    /** Works like {@link #prepare}, for an order whose caller stores its rollout. */
    default <T> T startRollout(StoreView view, Order order, RolloutStarter<T> starter) {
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

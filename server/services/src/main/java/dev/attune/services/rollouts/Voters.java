package dev.attune.services.rollouts;

import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.services.subscribe.SubscriptionService;

/** Where connections note the subscriptions that take part in rollouts. Callable from any thread; never blocks. */
@FunctionalInterface
public interface Voters {
    /** Asks nobody anything. */
    Voters NONE = (spec, subscription) -> new Seat() {
        @Override
        public boolean offer(Answer answer) {
            return true;
        }

        @Override
        public void left() {}
    };

    /** An instance has subscribed; what it is asked goes out on {@code subscription}. */
    Seat joined(InstanceSpec spec, SubscriptionService.Subscription subscription);

    /** Like {@link #joined}, for a client that understands the directives for restarts. */
    default Seat joinedWithRestarts(InstanceSpec spec, SubscriptionService.Subscription subscription) {
        return joined(spec, subscription);
    }

    /** Returns the same voters for a client that understands the directive {@code DRY_RUN}. */
    default Voters withDryRuns() {
        return this;
    }

    /** A subscription that takes part. */
    interface Seat {
        /** Queues its response to a directive. Returns false if there is no room, which the caller must report to the instance. */
        boolean offer(Answer answer);

        /** Reports that its process could not start. */
        default void startFailed(String cause) {}

        /** Reports, after {@link #left}, that the client has closed the subscription on purpose. */
        default void departed() {}

        /** It ended. */
        void left();
    }
}

package dev.attune.services.delivery.votes;

import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.services.instances.subscribe.SubscriptionService;

/** The registry of subscriptions that take part in rollouts. Thread-safe; never blocks. */
@FunctionalInterface
public interface Voters {
    /** A registry that sends no directives. */
    Voters NONE = (spec, subscription) -> new Seat() {
        @Override
        public boolean offer(Answer answer) {
            return true;
        }

        @Override
        public void left() {}
    };

    /** Registers an instance's subscription, on which its directives are then sent. */
    Seat joined(InstanceSpec spec, SubscriptionService.Subscription subscription);

    /** Returns the same voters for a client with these traits. */
    default Voters with(ClientTraits traits) {
        return this;
    }

    /** The registration of one subscription. */
    interface Seat {
        /**
         * Queues its response to a directive. Returns false if the queue's memory limit is reached, which the caller
         * must report to the instance.
         */
        boolean offer(Answer answer);

        /** Reports that its process could not start. */
        default void startFailed(String cause) {}

        /** Reports, just before {@link #left}, that the client has closed the subscription on purpose. */
        default void departed() {}

        /** Reports that its process ends itself. No write that it has yet to apply is the cause, but an earlier one may be. */
        default void exiting() {}

        /** Reports, just before {@link #left}, that the node has closed the connection because of its token. */
        default void cutOff() {}

        /** Reports that the subscription has ended. */
        void left();
    }
}

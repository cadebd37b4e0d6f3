package dev.attune.services.instances.subscribe;

/**
 * Receives the messages of one subscription. Called by one server thread at a time, in order; must not block. An offer
 * may come after {@code close} was called, from a thread that had already begun it.
 */
@FunctionalInterface
public interface SubscriptionSink {
    /** Accepts the message, or returns false if the sink is full. */
    boolean offer(SubscriptionMessage message);
}

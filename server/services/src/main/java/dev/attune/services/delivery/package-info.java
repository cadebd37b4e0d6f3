/**
 * Delivers ordinary writes: collect the instances' votes, commit one transaction, and wait for their reports.
 *
 * <p>{@link dev.attune.services.delivery.CheckedDelivery} chooses the strategy, {@code PolledVotes} holds the vote, and
 * {@code CheckedWrite} publishes. Only a write whose outcome stays open, or that restarts instances, becomes a rollout.
 *
 * <p>In a protected environment, writes wait for each other's canaries in the order of arrival: {@code CanaryTurn} decides, and {@code WriteQueue}
 * stores the order.
 */
@NullMarked
package dev.attune.services.delivery;

import org.jspecify.annotations.NullMarked;

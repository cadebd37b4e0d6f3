/**
 * Delivers ordinary writes: collect the instances' votes, commit one transaction, and wait for their reports.
 *
 * <p>{@link dev.attune.services.delivery.CheckedDelivery} chooses the strategy, and {@code CheckedWrite} has the
 * sequence. Only a write whose outcome stays open, or that restarts instances, becomes a rollout.
 */
@NullMarked
package dev.attune.services.delivery;

import org.jspecify.annotations.NullMarked;

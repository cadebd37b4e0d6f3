/**
 * Delivers ordinary writes: ask the instances, commit one transaction, and wait for their reports.
 *
 * <p>{@link dev.attune.services.delivery.CheckedDelivery} chooses the way, and {@code CheckedWrite} has the sequence. Only a write whose
 * outcome stays open, or that restarts instances, becomes a rollout.
 */
@NullMarked
package dev.attune.services.delivery;

import org.jspecify.annotations.NullMarked;

/**
 * Executes rollouts.
 *
 * <p>On every node, {@link dev.attune.services.delivery.rollouts.execution.RolloutNode} watches the rollout records. {@code RolloutAgent} sends
 * instructions (directives) to the node's instances and stores their responses in batches. {@code PhaseDirectives} defines the directives of
 * each phase.
 *
 * <p>On the leader, {@code RolloutController} executes the steps of {@code Coordinator}. Each step is a transaction that fails if the record
 * has changed. To activate the new releases, a step moves the pointers, so instances receive an ordinary update.
 */
@NullMarked
package dev.attune.services.delivery.rollouts.execution;

import org.jspecify.annotations.NullMarked;

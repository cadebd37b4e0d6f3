/**
 * Runs the bake time on the leader: {@link dev.attune.workflows.bake.BakeRunner} follows the writes, and gives each application that uses one an
 * {@code ApplicationBake}. The rule and the state machine are in {@code dev.attune.health.bake}.
 */
@NullMarked
package dev.attune.workflows.bake;

import org.jspecify.annotations.NullMarked;

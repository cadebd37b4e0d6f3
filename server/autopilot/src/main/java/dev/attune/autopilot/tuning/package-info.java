/**
 * Runs tuning policies. The leader stores each evaluation (tick) in one transaction, which contains the decision, its
 * changes and the policy's state. Every node serves the tuning API.
 *
 * <p>About once a second, {@code TuningHost} reads the keys under {@code tune/}. For each policy that is due, a
 * {@code PolicyIteration} gathers the metrics, the file and the inputs of the safety checks, and calls the pure
 * {@code Decider}.
 */
@NullMarked
package dev.attune.autopilot.tuning;

import org.jspecify.annotations.NullMarked;

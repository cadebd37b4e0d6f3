/**
 * Step 4 of a write: whether it may go. {@link dev.attune.services.write.gate.ReleaseGate} enforces freezes, approvals and rollout policies,
 * and {@code AccidentCheck} refuses what an author evidently did not mean. Only a plan that has passed the gate yields a transaction.
 */
@NullMarked
package dev.attune.services.write.gate;

import org.jspecify.annotations.NullMarked;

/**
 * Decides a checked write from the instances' votes and reports, which stay in memory.
 *
 * <p>Each node keeps a {@link dev.attune.rollout.write.NodeVotes} of its own instances. The writer's node feeds their tallies to a
 * {@link dev.attune.rollout.write.WriteDecision}, and carries out its verdicts. A write that stays open becomes a rollout, which the
 * coordinator decides by the same {@link dev.attune.rollout.rules.FleetRules}.
 */
@NullMarked
package dev.attune.rollout.write;

import org.jspecify.annotations.NullMarked;

/** How the behavior of an instance affects a rollout, for every strategy. Start with {@link dev.attune.rollout.rules.FleetRules}. */
@NullMarked
package dev.attune.rollout.rules;

import org.jspecify.annotations.NullMarked;

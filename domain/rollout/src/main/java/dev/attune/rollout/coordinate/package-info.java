/** The rollout state machine. A pure function computes the next transition from the stored state. */
@NullMarked
package dev.attune.rollout.coordinate;

import org.jspecify.annotations.NullMarked;

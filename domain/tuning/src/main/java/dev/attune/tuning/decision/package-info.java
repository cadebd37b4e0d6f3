/**
 * The decision that results from one evaluation (tick) of a policy. Decisions are recorded so that they can be replayed
 * exactly and explained.
 */
@NullMarked
package dev.attune.tuning.decision;

import org.jspecify.annotations.NullMarked;

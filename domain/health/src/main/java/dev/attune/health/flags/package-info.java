/**
 * Judges a feature flag at a percentage by its own users. Those whom {@code fractional} assigns to the other variants are the reference, so one
 * instance is enough, and an unrelated outage hits both sides alike.
 */
@NullMarked
package dev.attune.health.flags;

import org.jspecify.annotations.NullMarked;

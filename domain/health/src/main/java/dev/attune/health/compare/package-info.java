/**
 * The one comparison of the canary, the bake time and the incident. {@link dev.attune.health.compare.Harm} is what it finds.
 *
 * <p>All durations are counted in metric steps, and the comments give them for the default step of 10 seconds.
 */
@NullMarked
package dev.attune.health.compare;

import org.jspecify.annotations.NullMarked;

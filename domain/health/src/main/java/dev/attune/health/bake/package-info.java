/**
 * The bake time: compares an application after its writes with the minutes before them. A {@link dev.attune.health.work.TrafficLog} has
 * the data, {@link dev.attune.health.compare.Thresholds} the limits, and a {@link dev.attune.health.bake.Bake} the state of one application.
 *
 * <p>All durations are counted in metric steps, and the comments give them for the default step of 10 seconds.
 */
@NullMarked
package dev.attune.health.bake;

import org.jspecify.annotations.NullMarked;

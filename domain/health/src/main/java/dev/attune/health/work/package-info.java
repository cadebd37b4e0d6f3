/**
 * The model of work that both judges read. {@link dev.attune.health.work.Conventions} turn a sample into {@link dev.attune.health.work.Work}, a
 * {@link dev.attune.health.work.Period} adds that up, and a {@link dev.attune.health.work.Symptom} names how it got worse. Thresholds belong
 * to the judges.
 *
 * <p>All durations are counted in metric steps, and the comments give them for the default step of 10 seconds.
 */
@NullMarked
package dev.attune.health.work;

import org.jspecify.annotations.NullMarked;

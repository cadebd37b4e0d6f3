/**
 * Step 2 of a write: computes and validates the new content of each file. It only reads the store. Start with {@link
 * dev.attune.services.write.plan.BatchPlanner}.
 *
 * <p>Only {@code write} and its subpackages may use a {@code Plan}, because it has not passed the gate.
 */
@NullMarked
package dev.attune.services.write.plan;

import org.jspecify.annotations.NullMarked;

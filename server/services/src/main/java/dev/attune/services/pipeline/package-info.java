/**
 * The one way to write files: edits, plan, gate and delivery. Start with {@link dev.attune.services.pipeline.WritePipeline}.
 *
 * <p>{@code DryRuns}, {@code BatchQueries} and {@code EditResolver} use the planner and the gate of a pipeline, and commit nothing.
 */
@NullMarked
package dev.attune.services.pipeline;

import org.jspecify.annotations.NullMarked;

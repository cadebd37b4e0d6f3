/**
 * The one way to change what instances get. Code belongs here if it decides what a write stores, whether it may, and which checks it gets.
 * Start with {@link dev.attune.services.write.WritePipeline}, and read its steps in order. A step uses no later one.
 *
 * <ol>
 *   <li>{@link dev.attune.services.write.edits}: what the writer asks for
 *   <li>{@link dev.attune.services.write.plan}: the new content of each file
 *   <li>{@link dev.attune.services.write.effect}: what changes for each application
 *   <li>{@link dev.attune.services.write.gate}: whether the write may go
 *   <li>{@link dev.attune.services.write.course}: whether it is stored at once, voted on, tested or queued
 *   <li>{@link dev.attune.services.write.record}: the transaction with its record, and the result
 * </ol>
 *
 * <p>{@link dev.attune.services.write.InstanceDelivery} is the interface to {@code delivery}, which carries out the course. {@code DryRuns},
 * {@code BatchQueries} and {@code EditResolver} take the same steps, and commit nothing.
 *
 * <p>May use {@code base}, {@code files}, {@code auth}, {@code instances} and {@code notify}.
 */
@NullMarked
package dev.attune.services.write;

import org.jspecify.annotations.NullMarked;

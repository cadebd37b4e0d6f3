/**
 * Applies configuration on behalf of programs that have no SDK. {@link dev.attune.cli.agent.FileAgent} syncs the files
 * of an instance to a directory. {@link dev.attune.cli.agent.ProcessAgent} restarts a program with new environment
 * variables. Both agents vote in rollouts, verify the result, and restore the previous state after a failure.
 */
@NullMarked
package dev.attune.cli.agent;

import org.jspecify.annotations.NullMarked;

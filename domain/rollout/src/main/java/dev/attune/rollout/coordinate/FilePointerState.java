package dev.attune.rollout.coordinate;

import dev.attune.model.config.Coordinate;

/**
 * The state of a file's pointer.
 *
 * @param stable the current release; 0 for none
 * @param rollout the rollout that has locked the file; 0 for none
 */
public record FilePointerState(Coordinate file, long stable, long rollout) {}

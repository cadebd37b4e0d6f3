package dev.attune.workflows.history;

import dev.attune.model.config.Coordinate;

/** The ways in which a caller can name a write. */
public sealed interface WriteSelector {
    /** The write that was stored at a revision, as the history lists it. */
    record AtRevision(long revision) implements WriteSelector {}

    /** The last write of a file that took effect or is in progress, and was not tuning. */
    record LastOfFile(Coordinate file) implements WriteSelector {}

    /** The release of a change request. */
    record OfChange(String id) implements WriteSelector {}

    /** The write that a rollout delivers. */
    record OfRollout(long number) implements WriteSelector {}
}

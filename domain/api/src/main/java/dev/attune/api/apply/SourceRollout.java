package dev.attune.api.apply;

/**
 * A running rollout that concerns a file of a source.
 *
 * @param obsolete true if the source started it, and has other values now; false if it delivers the values of the source
 */
public record SourceRollout(long number, boolean obsolete) {}

package dev.attune.api.apply;

/**
 * A change of a source.
 *
 * @param id empty if only settings differed
 * @param releasable whether the change is approved and waits only for a release or rollout
 */
public record SourceChange(String id, String state, String note, boolean releasable) {}

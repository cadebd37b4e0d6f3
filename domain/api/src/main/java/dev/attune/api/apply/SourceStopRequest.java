package dev.attune.api.apply;

/** Stops a rollout that the source has started. Its values may be released again. */
public record SourceStopRequest(long rollout) {}

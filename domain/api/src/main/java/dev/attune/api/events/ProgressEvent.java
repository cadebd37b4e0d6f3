package dev.attune.api.events;

/** The {@code progress} event: everything up to this revision has been sent. */
public record ProgressEvent(long revision) {}

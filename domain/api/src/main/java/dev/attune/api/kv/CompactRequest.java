package dev.attune.api.kv;

/** Deletes the history before a revision. */
public record CompactRequest(long revision) {}

package dev.attune.api.kv;

/** The oldest revision that can still be read. */
public record CompactResponse(long compactedBefore) {}

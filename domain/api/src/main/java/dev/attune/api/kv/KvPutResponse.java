package dev.attune.api.kv;

/** The revision of a write. */
public record KvPutResponse(long revision) {}

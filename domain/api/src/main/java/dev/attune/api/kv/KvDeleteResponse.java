package dev.attune.api.kv;

/** The revision of a deletion and the number of deleted keys. */
public record KvDeleteResponse(long revision, long deleted) {}

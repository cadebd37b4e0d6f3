package dev.attune.api.kv;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** A range of keys and the revision of the read. */
public record KvRangeResponse(@JsonUnwrapped KvRange range, long revision) {}

package dev.attune.api.kv;

import java.util.List;

/** A range of keys. */
public record KvRange(List<KvEntry> keys, boolean more, long count) {}

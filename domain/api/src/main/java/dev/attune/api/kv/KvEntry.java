package dev.attune.api.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** A key. A deleted key has no value. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KvEntry(
        @Nullable String key,
        @Nullable String keyBase64,
        @Nullable String value,
        @Nullable String valueBase64,
        long createRevision,
        long modRevision,
        long version,
        String leaseId) {}

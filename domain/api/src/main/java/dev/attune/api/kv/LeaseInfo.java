package dev.attune.api.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A lease and its keys. */
public record LeaseInfo(String id, long ttlMillis, long remainingMillis, List<Key> keys) {
    /** An attached key. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Key(@Nullable String key, @Nullable String keyBase64) {}
}

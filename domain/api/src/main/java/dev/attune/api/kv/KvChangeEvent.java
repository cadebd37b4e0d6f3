package dev.attune.api.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code change} event of a watch. */
public record KvChangeEvent(long revision, List<Entry> events) {
    /** The change of one key. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            @JsonPropertyDescription("put or delete") String type,
            @JsonUnwrapped KvEntry current,
            @Nullable KvEntry previous) {}
}

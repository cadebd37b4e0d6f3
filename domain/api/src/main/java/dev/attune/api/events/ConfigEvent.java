package dev.attune.api.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code config} and {@code change} events of a subscription. */
public record ConfigEvent(long revision, boolean complete, List<Entry> files, List<String> removed) {
    /** A file. Masked content has its own fields, so that no application takes a mask for a value. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String file,
            String cluster,
            long release,
            long revision,
            String sha256,
            @Nullable String text,
            @Nullable String maskedText,
            @Nullable Map<String, String> keys,
            @Nullable Map<String, String> maskedKeys) {}
}

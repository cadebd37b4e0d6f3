package dev.attune.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.files.FileLocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a search. */
public record SearchResponse(List<Hit> hits, boolean truncated) {
    /** A matching key, a matching line with its text as the value, or else a matching file name. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Hit(
            @JsonUnwrapped FileLocation location,
            String owner,
            @Nullable String key,
            @Nullable String value,
            @Nullable Integer line) {}
}

package dev.attune.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.files.FileLocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of search results. */
public record SearchResponse(
        List<Hit> hits,
        boolean truncated,

        @JsonPropertyDescription(
                "The start of the next page; absent on the last page. Other pages can be short or empty too.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable String after) {
    /** A matching key, a matching line with its text as the value, or else a matching file name. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Hit(
            @JsonUnwrapped FileLocation location,
            String owner,
            @Nullable String key,
            @Nullable String value,
            @Nullable Integer line) {}
}

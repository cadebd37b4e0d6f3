package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All groups. */
public record GroupList(List<Entry> groups) {
    /** A group and its grants. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String name,
            @Nullable List<KeyGrantInfo> keys,
            List<GrantInfo> grants,

            @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}
}

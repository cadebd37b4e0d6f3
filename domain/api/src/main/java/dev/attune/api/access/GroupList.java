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

            @JsonPropertyDescription("Such as user ann, token ID NAME or trust rule NAME.") @Nullable List<String> members,

            @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}
}

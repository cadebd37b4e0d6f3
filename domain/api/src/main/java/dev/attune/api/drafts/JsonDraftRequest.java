package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Edits or reads members of JSON content. Without text and base64, the current release is used. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JsonDraftRequest(
        @Nullable String text,
        @Nullable String base64,
        @Nullable List<Edit> edits,

        @JsonPropertyDescription("The path of a member to return.") @Nullable List<String> read) {
    /** Sets or removes one member. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            @JsonPropertyDescription("The member names from the root.") @Nullable List<String> path,

            @JsonPropertyDescription("The new value as JSON text. Without it, the member is removed.") @Nullable String json) {}
}

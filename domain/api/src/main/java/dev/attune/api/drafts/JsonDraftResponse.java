package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** JSON content after its edits. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JsonDraftResponse(
        String text,

        @JsonPropertyDescription("Present if the content is not UTF-8.") @Nullable String base64,

        @JsonPropertyDescription("The requested member as it is written, if it exists.") @Nullable String member) {}

package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and edits the feature flags in a content. Without text and base64, the current release is used. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FlagDraftRequest(
        @Nullable String text,
        @Nullable String base64,
        @Nullable List<Edit> edits) {
    /** One edit of a flag. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            @Nullable String flag,

            @JsonPropertyDescription("create, describe, on, off, percent, rules, default or remove") @Nullable String action,

            @JsonPropertyDescription("For default; for on, off and percent if the flag leaves a choice.") @Nullable String variant,

            @JsonPropertyDescription(
                    "The description for create and describe, a number for percent, or the JSON of the rules.")
            @Nullable String value,

            @JsonPropertyDescription("For create: names that are their own values. Without any, the flag is boolean.")
            @Nullable List<String> variants) {}
}

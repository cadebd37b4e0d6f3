package dev.attune.api.flags;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Evaluates one flag of unreleased content for one user. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FlagPreviewRequest(
        @JsonPropertyDescription("The content of flags.json.") @Nullable String text,

        @Nullable String flag,

        @JsonPropertyDescription("The user's attributes, as the text of a JSON object.") @Nullable String context,

        @JsonPropertyDescription("current (default) or legacy") @Nullable String bucketing) {}

package dev.attune.api.flags;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The result of evaluating a flag. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FlagPreviewResponse(
        @JsonPropertyDescription("An OpenFeature resolution reason.")
        String reason,

        @JsonPropertyDescription("Absent if the application's own default applies.") @Nullable String variant,

        @JsonPropertyDescription("The variant's value, as JSON text.") @Nullable String value) {}

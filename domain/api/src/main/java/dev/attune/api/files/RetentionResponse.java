package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The number of old releases that were removed. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RetentionResponse(
        int removed,

        @JsonPropertyDescription("The value of from for the next request; absent at the end.") @Nullable String next) {}

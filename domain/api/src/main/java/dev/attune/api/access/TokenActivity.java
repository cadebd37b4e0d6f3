package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The last use of a token. Exactly one field is present. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenActivity(
        @JsonPropertyDescription("The day of the last recorded use, in UTC.") @Nullable String lastUsed,

        @JsonPropertyDescription("Without a recorded use: the day on which the token was created or recording began.")
        @Nullable String unusedSince) {}

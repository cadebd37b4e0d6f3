package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The result of creating a user or resetting a password. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UserPassword(
        String name,

        @JsonPropertyDescription("Present only if it was generated.") @Nullable String password) {}

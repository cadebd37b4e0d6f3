package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Replaces the password of a user. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PasswordResetRequest(
        @JsonPropertyDescription("Generated if absent.") @Nullable String password) {}

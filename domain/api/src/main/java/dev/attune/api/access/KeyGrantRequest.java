package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A grant on raw keys. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyGrantRequest(
        @JsonPropertyDescription("Required; empty for all keys.") @Nullable String prefix,

        @Nullable Boolean write) {}

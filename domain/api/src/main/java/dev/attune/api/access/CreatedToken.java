package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** A new token. */
public record CreatedToken(
        @JsonUnwrapped TokenInfo info,

        @JsonPropertyDescription("The secret, which is returned only once.")
        String token) {}

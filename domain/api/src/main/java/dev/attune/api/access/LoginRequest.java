package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Exchanges the provider's authorization code for a token. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LoginRequest(
        @Nullable String redirectUri,
        @Nullable String code,
        @Nullable String verifier) {}

package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates a token. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenRequest(
        @JsonPropertyDescription("Required.") @Nullable String name,
        @JsonPropertyDescription("Required: reader, publisher, admin, scoped or monitor.") @Nullable String role,
        @JsonPropertyDescription("The token never expires if absent.") @Nullable Long validSeconds,
        @Nullable List<GrantRequest> grants,
        @Nullable List<KeyGrantRequest> keys,
        @Nullable List<String> groups,
        @JsonPropertyDescription("The application whose Apollo clients sign with this token.") @Nullable String apolloKey) {}

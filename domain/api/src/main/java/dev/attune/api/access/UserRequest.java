package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates a local user. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UserRequest(
        @JsonPropertyDescription("Required.") @Nullable String name,

        @JsonPropertyDescription("Required: reader, publisher, admin or scoped.") @Nullable String role,

        @Nullable List<GrantRequest> grants,
        @Nullable List<KeyGrantRequest> keys,
        @Nullable List<String> groups,

        @JsonPropertyDescription("Generated if absent.") @Nullable String password) {}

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

        @JsonPropertyDescription(
                "ENV/APP, or APP in prod. The response then has a key with which its Apollo clients sign, in place of the token.")
        @Nullable String apolloKey) {
    /** The environment of an access key that names none, which Apollo's compatibility API also serves by default. */
    public static final String APOLLO_ENVIRONMENT = "prod";
}

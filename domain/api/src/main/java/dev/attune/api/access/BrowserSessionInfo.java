package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The session of the calling browser. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BrowserSessionInfo(
        @Nullable String expires,
        @Nullable String name,
        boolean open,

        @JsonPropertyDescription("local, ldap or oidc; absent for a token.") @Nullable String login) {}

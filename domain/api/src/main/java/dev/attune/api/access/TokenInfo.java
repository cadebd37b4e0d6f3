package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A token without its secret. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenInfo(
        String id,
        String name,
        String role,
        String created,
        @Nullable String expires,
        @Nullable List<KeyGrantInfo> keys,
        @Nullable List<GrantInfo> grants,
        @Nullable List<String> groups,

        @JsonPropertyDescription("For the token of a login: local, ldap or oidc.") @Nullable String login,

        @JsonPropertyDescription("For a delegated token: who created it.") @Nullable String issuer,

        @JsonPropertyDescription("Present in the list of tokens, except for logins.") @Nullable TokenActivity activity,

        @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}

package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A local user without the password, or a person who is logged in through LDAP or OpenID Connect. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UserInfo(
        String name,
        String role,
        String created,
        @Nullable String lastLogin,
        @Nullable List<KeyGrantInfo> keys,
        List<GrantInfo> grants,
        List<String> groups,

        @JsonPropertyDescription("local, ldap or oidc.") @Nullable String source,

        @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}

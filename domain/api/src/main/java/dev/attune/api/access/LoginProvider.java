package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The ways in which people can log in. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LoginProvider(
        @JsonPropertyDescription("The OpenID Connect provider; absent if none is configured.") @Nullable String provider,

        @JsonPropertyDescription("Whether there are local users or an LDAP server.")
        boolean passwords) {}

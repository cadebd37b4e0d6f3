package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Exchanges the password of a local or LDAP user for a token. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PasswordLoginRequest(
        @Nullable String name, @Nullable String password) {}

package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** Everything that a name held. */
public record RevokedAccess(
        @JsonPropertyDescription("Whether a local user was deleted.")
        boolean localUser,

        @JsonPropertyDescription("The revoked tokens and logins.")
        List<TokenInfo> tokens) {}

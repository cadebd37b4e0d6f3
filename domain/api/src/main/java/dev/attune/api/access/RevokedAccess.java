package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Everything that a name held. */
public record RevokedAccess(
        @JsonPropertyDescription("Whether a local user was deleted.")
        boolean localUser,

        @JsonPropertyDescription("The revoked tokens and logins.")
        List<TokenInfo> tokens,

        @JsonPropertyDescription("The valid tokens that the person created or kept. Keep or revoke each.") @Nullable List<TokenInfo> undecided) {}

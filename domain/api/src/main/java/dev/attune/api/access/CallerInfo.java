package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The authenticated caller. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CallerInfo(
        String name,
        String tokenId,
        @Nullable String role,
        @Nullable String expires,
        @Nullable List<KeyGrantInfo> keys,
        List<GrantInfo> grants) {}

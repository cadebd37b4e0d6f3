package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A trust rule for identity tokens. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TrustRuleInfo(
        String name,
        String issuer,
        @Nullable String keysUrl,
        String audience,
        String subject,
        Map<String, String> claims,
        @Nullable List<KeyGrantInfo> keys,
        List<GrantInfo> grants,
        List<String> groups,
        @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}

package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives permissions to the holders of an issuer's identity tokens. Grants and groups may use the placeholders of the patterns. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TrustRuleRequest(
        @JsonPropertyDescription("Required: the issuer's URL, or kubernetes.") @Nullable String issuer,

        @JsonPropertyDescription("The address of the issuer's keys; discovered if absent.") @Nullable String keysUrl,

        @JsonPropertyDescription("CA certificates in PEM for fetching the keys.") @Nullable String ca,

        @JsonPropertyDescription("attune if absent.") @Nullable String audience,

        @JsonPropertyDescription("Required: a pattern with * and placeholders such as {app}.") @Nullable String subject,

        @JsonPropertyDescription("Patterns for further claims.") @Nullable Map<String, String> claims,

        @Nullable List<GrantRequest> grants,
        @Nullable List<KeyGrantRequest> keys,
        @Nullable List<String> groups) {}

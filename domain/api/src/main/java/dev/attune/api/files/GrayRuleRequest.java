package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates or replaces a canary rule. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GrayRuleRequest(
        @JsonPropertyDescription("Without text and base64, only the audience changes.") @Nullable String text,

        @Nullable List<String> applications,

        @JsonPropertyDescription("IP addresses or networks, such as 10.0.0.0/8.") @Nullable List<String> addresses,

        @Nullable Map<String, String> labels,
        @Nullable Double percent,
        @Nullable Integer position,

        @JsonPropertyDescription("Content that is not UTF-8, in place of text.") @Nullable String base64,

        @JsonPropertyDescription(
                "16 hex digits that decide which instances a new rule's percentage selects; random when absent.")
        @Nullable String salt) {
    /** Creates a request with a random salt. */
    public GrayRuleRequest(
            @Nullable String text,
            @Nullable List<String> applications,
            @Nullable List<String> addresses,
            @Nullable Map<String, String> labels,
            @Nullable Double percent,
            @Nullable Integer position,
            @Nullable String base64) {
        this(text, applications, addresses, labels, percent, position, base64, null);
    }
}

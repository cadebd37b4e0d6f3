package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effect that releasing a content would have. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CheckResponse(
        @JsonUnwrapped Summary summary,
        List<DiffResponse.Key> keys,

        @JsonPropertyDescription("The changed keys that somebody else changed since the base.")
        List<DiffResponse.Key> overwrites,

        List<String> unresolved,
        @Nullable Freeze freeze,
        @Nullable Policy policy,

        @JsonPropertyDescription("The rollout that is changing the file.") @Nullable Long rollout,

        int instances,
        @Nullable List<Missed> missed) {
    /** An overlay or a canary rule that would keep other values of the changed keys. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Missed(
            String detail,
            String cluster,
            long release,

            @JsonPropertyDescription("The content of the overlay with the changed keys.") @Nullable String base64) {}

    /** Whether the content would be accepted, the release that it would follow, and the approvals that it needs. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Summary(
            boolean valid,
            long current,
            int approvals,
            @Nullable Violation problem) {}

    /** The reason for a refusal. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Violation(
            String detail, @Nullable Integer line, @Nullable Integer column) {}

    /** The active freeze window. */
    public record Freeze(String until, String reason) {}

    /** The rollout policy that applies. */
    public record Policy(String name, String key, List<Stage> stages) {}

    /** The size of a rollout stage. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Stage(@Nullable Integer count, @Nullable Double percent) {}
}

package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.rollouts.StartRolloutRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change with its contents, its release plan and its comments. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangeDetails(
        @JsonUnwrapped ChangeInfo info,

        @JsonPropertyDescription("The rollout that the author requested.") @Nullable StartRolloutRequest rollout,

        @JsonPropertyDescription("The release time that the author requested.") @Nullable String releaseAt,

        @JsonPropertyDescription("The rollout that starts at the time in due.") @Nullable StartRolloutRequest scheduledRollout,

        @JsonPropertyDescription("The users whose review the author requested.") @Nullable List<String> reviewers,

        @JsonPropertyDescription("Oldest first; absent if there are none.") @Nullable List<ChangeComment> comments,

        @JsonPropertyDescription(
                "The files whose edits overlap with a later write, as environment/application/overlay/file.")
        @Nullable List<String> conflicts,

        @JsonPropertyDescription(
                "True if the caller submitted it, or wrote its commits or promoted values, and so may not approve it.")
        @Nullable Boolean callerIsCoauthor,

        @JsonPropertyDescription("Present if the change is open, and sets a canary rule that exists.") @Nullable CanaryDiff canaryDiff,

        @JsonPropertyDescription("True if the author has said that the effect is intended; otherwise absent.") @Nullable Boolean intended,

        @JsonPropertyDescription("True if the last approval releases the change; otherwise absent.") @Nullable Boolean releasesOnApproval,

        @JsonPropertyDescription(
                "The approvals of the strictest application whose values it changes; absent unless it is open.")
        @Nullable Integer requiredApprovals) {
    /** How a change differs from the current values of its canary rule. Secrets are masked. */
    public record CanaryDiff(
            List<DiffResponse.Key> keys,

            @JsonPropertyDescription("The changed lines, if no key changes.")
            List<DiffResponse.Line> lines,

            @JsonPropertyDescription("The number of further keys or lines.")
            int omitted) {}
}

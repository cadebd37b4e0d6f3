package dev.attune.api.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.files.FileLocation;
import dev.attune.api.instances.CrashInfo;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.tuning.PolicyInfo;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Everything that is in progress or waits for a person. */
public record OverviewResponse(
        @JsonPropertyDescription("healthy, alarms or no-leader")
        String cluster,

        List<Environment> environments,
        List<RolloutInfo> rollouts,
        List<OpenChange> changes,
        List<PolicyInfo> policies,
        List<RejectedRelease> rejections,
        List<RolloutInfo> latest,
        List<CrashInfo> crashes,
        List<UnsetSecret> unsetSecrets,

        @JsonPropertyDescription("What these lists lack, in sentences.")
        List<String> gaps) {
    /** The secrets of a file that have no value. */
    public record UnsetSecret(FileLocation location, List<String> keys) {}

    /** An environment. */
    public record Environment(
            String name,
            int approvals,
            List<String> applications,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Integer> applicationApprovals) {}

    /** A change that waits for approval or release. */
    public record OpenChange(@JsonUnwrapped ChangeInfo info, String environment) {}

    /** A release that instances have rejected. */
    public record RejectedRelease(
            String environment, String application, String file, long release, int instances, String reason) {}
}

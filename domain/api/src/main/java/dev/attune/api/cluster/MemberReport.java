package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member and its health. The health fields are absent if it does not respond. */
public record MemberReport(
        @JsonUnwrapped MemberInfo info,
        @JsonUnwrapped Replica replica,
        @JsonUnwrapped Upkeep upkeep) {
    /** The member's state, disk and load. A witness has no state. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Replica(
            @Nullable Long behind,
            @Nullable Long appliedIndex,
            @Nullable Long revision,
            @Nullable String stateHash,
            @Nullable Long diskFreeBytes,
            @Nullable Long diskBytes,

            @JsonPropertyDescription("True while the member refuses writes for lack of disk space.") @Nullable Boolean diskFull,

            @Nullable String version,
            @Nullable Integer instances) {}

    /** The conditions that may need an operator. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Upkeep(
            @Nullable String clock,
            @Nullable String certificateExpires,

            @JsonPropertyDescription("Why the member does not serve.") @Nullable String notReady,

            @JsonPropertyDescription("The fingerprints of its encryption keys.") @Nullable List<String> secretKeys,

            @JsonPropertyDescription("The hosts whose clients refuse this restored cluster.") @Nullable Integer refusingHosts,

            @JsonPropertyDescription("The size of the key index, as a percentage of its limit.") @Nullable Integer indexPercent,

            @JsonPropertyDescription("The shares of the memory budget that were full in the last 5 minutes.") @Nullable List<String> fullMemoryShares,

            @JsonPropertyDescription("The encryption keys that current releases need and the member lacks.") @Nullable List<String> missingSecretKeys,

            @JsonPropertyDescription("Why a restart of the member would not load its encryption keys.") @Nullable String secretKeyFileProblem,

            @Nullable Backups backups) {}

    /** The member's scheduled backups. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Backups(
            long everyMillis,
            @Nullable String newest,
            @Nullable String problem) {}
}

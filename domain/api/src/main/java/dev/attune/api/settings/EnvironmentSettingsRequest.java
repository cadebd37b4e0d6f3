package dev.attune.api.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replaces an environment's settings. An absent field gets its default, unless its description says otherwise. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EnvironmentSettingsRequest(
        @Nullable Integer approvals,
        @Nullable List<Freeze> freezes,
        @Nullable Integer keepReleases,
        @Nullable Integer keepDays,
        @Nullable Tuning tuning,
        @Nullable Boolean restart,

        @JsonPropertyDescription("checked or immediate; absent for the default, checked.") @Nullable String strategy,

        @Nullable Integer voteSeconds,

        @JsonPropertyDescription(
                "The tuning policies, as application/name, that may turn their flag off past approvals and freezes.")
        @Nullable List<String> emergencyPolicies,

        @JsonPropertyDescription("The approvals of the applications that need another number. Absent to keep them.")
        @Nullable Map<String, Integer> applicationApprovals,

        @JsonPropertyDescription("The bake time, 180 to 3600, or 0 for none. Absent to keep it.") @Nullable Integer bakeSeconds,

        @JsonPropertyDescription(
                "Whether Attune undoes a write after which an application is clearly worse. Absent to keep it.")
        @Nullable Boolean bakeUndo,

        @JsonPropertyDescription(
                "Whether writes go through a canary, and their bake time undoes harm. Absent to keep it.")
        @Nullable Boolean protect,

        @JsonPropertyDescription(
                "The patterns of the keys that need no test in a protected environment, by application, or * for all applications. Absent to keep them.")
        @Nullable Map<String, List<String>> untestedKeys,

        @JsonPropertyDescription("The alerts and queries that count in the protection. Absent to keep them.") @Nullable List<GuardSetting> guards) {
    /** A freeze window. Both times are required. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Freeze(
            @Nullable String from,
            @Nullable String to,
            @Nullable String reason) {}

    /** The tuning budgets. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Tuning(
            @Nullable Integer changesPerHour,
            @Nullable Integer applicationChangesPerHour,
            @Nullable Integer changesInProgress) {}
}

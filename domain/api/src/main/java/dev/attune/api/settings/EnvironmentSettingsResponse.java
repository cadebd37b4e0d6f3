package dev.attune.api.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An environment's settings. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EnvironmentSettingsResponse(
        int approvals,
        List<Freeze> freezes,
        int keepReleases,
        int keepDays,

        @JsonPropertyDescription("Absent while all budgets have their defaults.") @Nullable Tuning tuning,

        @JsonPropertyDescription("True if rollouts restart instances by default; otherwise absent.") @Nullable Boolean restart,

        @JsonPropertyDescription("Absent for the default, checked.") @Nullable String strategy,

        @JsonPropertyDescription("Absent for the default, 2.") @Nullable Integer voteSeconds,

        @JsonPropertyDescription(
                "The tuning policies, as application/name, that may turn their flag off past approvals and freezes.")
        @Nullable List<String> emergencyPolicies,

        @JsonPropertyDescription("The approvals of the applications that need another number.") @Nullable Map<String, Integer> applicationApprovals,

        @JsonPropertyDescription("The bake time; 0 if it is off. Absent for the default, 300.") @Nullable Integer bakeSeconds,

        @JsonPropertyDescription(
                "True if Attune undoes a write after which an application is clearly worse; otherwise absent.")
        @Nullable Boolean bakeUndo,

        @JsonPropertyDescription(
                "True if writes go through a canary, and their bake time undoes harm; otherwise absent.")
        @Nullable Boolean protect,

        @JsonPropertyDescription(
                "The patterns of the keys that need no test in a protected environment, by application, or * for all applications.")
        @Nullable Map<String, List<String>> untestedKeys,

        @JsonPropertyDescription("The alerts and queries that count in the protection.") @Nullable List<GuardSetting> guards) {
    /** A freeze window. */
    public record Freeze(String from, String to, String reason) {}

    /** The tuning budgets. */
    public record Tuning(int changesPerHour, int applicationChangesPerHour, int changesInProgress) {}
}

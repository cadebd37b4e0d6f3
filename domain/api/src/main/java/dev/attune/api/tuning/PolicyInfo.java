package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tuning policy and its state. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PolicyInfo(
        String environment,
        String application,
        String policy,
        @JsonUnwrapped Definition definition,
        @JsonUnwrapped Timing timing,
        @Nullable Range range,

        @JsonPropertyDescription("Why automation is switched off; empty if it is on.")
        String off,

        String pinned,

        @JsonPropertyDescription("Why the policy cannot decide; empty if it can.")
        String problem,

        @JsonUnwrapped State state) {
    /** The settings from the policy file. */
    public record Definition(
            String version,
            String owner,
            String mode,
            String method,
            String policyFile,
            String cluster,
            String file,
            String key,
            String strategy) {}

    /** The intervals of a policy. */
    public record Timing(long tickSeconds, long windowSeconds, long metricStepMillis) {}

    /** The permitted values of a numeric key. */
    public record Range(double min, double max, double step, String scale) {}

    /** The stored state. All fields are absent before the first decision. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record State(
            @Nullable Long decisions,
            @Nullable String value,
            @Nullable String lastGood,

            @Nullable @JsonPropertyDescription("Why the policy only recommends; empty while it is trusted.")
            String tripped,

            @Nullable Boolean goalLost,

            @JsonPropertyDescription("The share of the time, of about the last day, in which the goal was met.")
            @Nullable Double withinGoal,

            @Nullable Last last,
            @Nullable Waiting waiting,
            @Nullable Moving rollout,
            @Nullable Verifying verifying) {}

    /** The newest decision. */
    public record Last(
            long decision, String time, @JsonUnwrapped DecisionResult result) {}

    /** A change that waits for approval. */
    public record Waiting(long decision, String from, String to, String until, List<String> approvers) {}

    /** A change that is being rolled out. */
    public record Moving(long rollout, long decision, String from, String to) {}

    /** A change whose effect is being checked. */
    public record Verifying(String since, String before) {}
}

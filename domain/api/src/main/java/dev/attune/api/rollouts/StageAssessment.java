package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.warnings.CodedWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of the metric checks in one stage. It is stored in this form. */
public record StageAssessment(
        long step,
        int stage,
        String judgement,
        String reason,
        String at,
        String changed,
        List<Application> applications,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("What a stage that passed has not checked.")
        @Nullable List<CodedWarning> codedWarnings,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("Present if the default guards stop the stage.")
        @Nullable Blame blame) {
    /** The application whose canary has stopped a stage. */
    public record Blame(
            String application,

            @JsonPropertyDescription("Whether the harm may be what the writer wants.")
            boolean mayBeIntended) {}

    /** The result for one application. */
    public record Application(
            String application,
            String verdict,
            String reason,
            List<String> canaries,
            List<String> baseline,
            List<Check> guards,

            @JsonInclude(JsonInclude.Include.NON_NULL)
            @JsonPropertyDescription("Why its metrics cannot be read from Prometheus at present; otherwise absent.")
            @Nullable String gap) {}

    /** The result of one metric check. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Check(
            String guard,
            String verdict,
            int points,
            String reason,
            @Nullable Double change,
            @Nullable Double lower,
            @Nullable Double upper,
            @Nullable Double evidence,
            @Nullable Double margin,
            @Nullable Metric metric) {}

    /** What a check measures, for charts. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Metric(
            String expression,

            @JsonPropertyDescription("ratio, or plain if the change and the margin are in the metric's unit")
            String scale,

            @Nullable Double limit,

            @Nullable @JsonPropertyDescription("The signed change from the baseline at which the margin ends.")
            Double tolerated,

            @JsonPropertyDescription("seconds, share or per-second, if it is known") @Nullable String unit,

            @Nullable List<Point> points,

            @JsonPropertyDescription(
                    "Set if the comparison of routes decided. The points and the limit are then those of its successful requests.")
            @Nullable String route) {}

    /** The values of the canaries and the baseline at one time. An unknown value is absent. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Point(
            long atMillis,
            @Nullable Double canary,
            @Nullable Double baseline) {}
}

package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A decision with all its inputs. */
public record DecisionExplanation(
        @JsonUnwrapped DecisionInfo info,
        long term,

        @JsonPropertyDescription("Whether a replay gives the same decision; null if none is possible.") @Nullable Boolean replays,

        @JsonPropertyDescription("The canonical record in Base64.")
        String record,

        @JsonUnwrapped Reasoning reasoning,
        @JsonUnwrapped Inputs inputs,

        @JsonPropertyDescription("What a goal policy had learned; absent for other decisions.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Model model) {
    /**
     * The response of a goal's metric to its key.
     *
     * @param elasticity the percentage by which the metric changes when the key rises by 1%
     * @param curve the predicted metric, by ascending value
     * @param observations the latest measurement at each of the last few values, by ascending value
     */
    public record Model(double elasticity, List<Point> curve, List<Point> observations) {}

    /** The metric at a value of the key, and the completed work per second and instance if that is known. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Point(
            double value, double metric, @Nullable Double throughput) {}

    /** The proposal and the safety checks. */
    public record Reasoning(
            String version,
            String mode,
            String reason,
            String wanted,
            String clamped,
            String detail,
            double acknowledged,
            String lastGood,
            String tripped,
            List<String> passed) {}

    /** The measurements. */
    public record Inputs(Map<String, @Nullable Object> evidence, List<Signal> signals) {}

    /** An evaluated expression. */
    public record Signal(String name, @Nullable Double value, String missing, List<Reading> inputs) {}

    /** A metric query of an expression. */
    public record Reading(
            String question,
            @Nullable Double value,
            @Nullable Double coverage,
            int instances,
            String missing) {}
}

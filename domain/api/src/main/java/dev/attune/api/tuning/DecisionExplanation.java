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
        @JsonPropertyDescription("The canonical record in Base64.") String record,
        @JsonUnwrapped Reasoning reasoning,
        @JsonUnwrapped Inputs inputs) {
    /** The proposal and the safety checks. Hill climbing has none of the optional fields. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Reasoning(
            String version,
            String mode,
            String reason,
            String wanted,
            @Nullable String clamped,
            @Nullable String detail,
            double acknowledged,
            @Nullable String lastGood,
            String tripped,
            @Nullable List<String> passed) {}

    /** The measurements. Hill climbing has {@code missing} instead of {@code signals}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Inputs(
            Map<String, @Nullable Object> evidence, @Nullable List<Signal> signals, @Nullable String missing) {}

    /** An evaluated expression. */
    public record Signal(String name, @Nullable Double value, String missing, List<Reading> inputs) {}

    /** A metric query of an expression. */
    public record Reading(
            String question, @Nullable Double value, @Nullable Double coverage, int instances, String missing) {}
}

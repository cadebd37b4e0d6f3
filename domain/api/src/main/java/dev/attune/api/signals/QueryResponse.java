package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An evaluated expression. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record QueryResponse(
        String expression,
        @JsonUnwrapped Result result,
        @Nullable List<Instance> byInstance,
        @Nullable String since) {
    /** The current value and the chart. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Result(
            @JsonPropertyDescription("Why there is no value.") @Nullable String missing,

            @Nullable Double value,
            List<Reading> inputs,
            @Nullable List<Point> points) {}

    /** A metric query of the expression. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Reading(
            String question,
            @Nullable String missing,
            @Nullable Double value,
            double coverage,
            int instances) {}

    /** A point of the chart. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Point(String at, @Nullable Double value) {}

    /** The result for one instance. */
    public record Instance(String instance, @JsonUnwrapped Result result) {}
}

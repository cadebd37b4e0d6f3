package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The metrics of an application. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MetricList(
        List<Entry> kept,

        @JsonPropertyDescription("The metrics without a history.")
        List<Entry> discovered,

        int series,

        @JsonPropertyDescription("The number of samples by outcome.")
        Map<String, Long> taken,

        long linesNotMined,
        int instances,
        @Nullable String since) {
    /** A metric. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String metric,
            int series,
            int instances,
            @Nullable String kind,
            @Nullable String last,
            List<String> labels) {}
}

package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The changes that policies would have made. */
public record BacktestResponse(List<Report> policies) {
    /** The result for one policy. */
    public record Report(
            String policy,
            int ticks,
            int changes,
            List<String> warnings,
            @Nullable Double low,
            @Nullable Double high,

            @JsonPropertyDescription("The number of ticks without a change, by reason.")
            Map<String, Integer> refusedOrNothing,

            List<Step> first) {}

    /** A change. */
    public record Step(String time, String from, String to, String reason) {}
}

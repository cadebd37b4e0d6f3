package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of a policy's expression that its decisions have stored, oldest first. Unlike metrics, they survive a restart. */
public record PolicyMeasurements(List<Point> points) {
    /** The measurement of one decision. The value is absent if the metric was missing. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Point(String at, @Nullable Double value) {}
}

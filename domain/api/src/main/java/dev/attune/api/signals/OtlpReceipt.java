package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The JSON response to an OpenTelemetry export. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OtlpReceipt(@Nullable PartialSuccess partialSuccess) {
    /** The rejected part of an export. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PartialSuccess(
            @Nullable String rejectedDataPoints, @Nullable String rejectedLogRecords, String errorMessage) {}
}

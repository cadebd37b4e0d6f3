package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replaces the metric settings of an application. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SignalSettingsRequest(
        @JsonPropertyDescription("Selectors of the series that always have a history.") @Nullable List<String> keep,

        @JsonPropertyDescription("The metrics endpoints to scrape, by instance.") @Nullable Map<String, String> targets,

        @JsonPropertyDescription("The instance label that names a metrics endpoint, such as :9464/metrics.") @Nullable String label,

        @JsonPropertyDescription("The request metric for the default guards, as METRIC,STATUS_LABEL[,ROUTE_LABEL].")
        @Nullable String requests,

        @JsonPropertyDescription("The timer of the application's own work, as METRIC,LABEL=FAILURE[,OPERATION_LABEL].")
        @Nullable String work) {}

package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The metric settings of an application. They are stored in this form. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SignalSettingsResponse(
        List<String> keep,
        Map<String, String> targets,
        String label,
        @Nullable String requests,
        @Nullable String work) {}

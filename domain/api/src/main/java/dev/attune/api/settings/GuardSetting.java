package dev.attune.api.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A guard of the protection. It has a name, and either an alert or a query. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GuardSetting(
        @JsonPropertyDescription("Absent for all applications.") @Nullable String application,

        @Nullable String name,
        @Nullable String alert,

        @JsonPropertyDescription("Without a limit, it fires by returning a series.") @Nullable String promql,

        @Nullable Double limit,

        @JsonPropertyDescription("up or down: the side of the limit that fires. Absent for up.") @Nullable String worse) {}

package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** A pause, a pin or a kill switch. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OverrideInfo(
        String by, String since, String why, @Nullable String until) {}

package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The response to log lines. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LogLinesReceipt(
        long accepted, long refused, @Nullable String why) {}

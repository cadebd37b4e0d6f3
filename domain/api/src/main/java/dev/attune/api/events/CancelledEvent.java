package dev.attune.api.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The {@code cancelled} event, which ends a watch. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CancelledEvent(
        String code, String detail, @Nullable Long compactedRevision) {}

package dev.attune.api.events;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The {@code directive} event of a rollout. */
public record DirectiveEvent(
        String kind,
        long rollout,
        long step,

        @JsonPropertyDescription("With PREPARE, the change to check.") @Nullable ConfigEvent update) {}

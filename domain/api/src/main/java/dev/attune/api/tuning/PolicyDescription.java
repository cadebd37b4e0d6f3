package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A policy as the server runs it. */
public record PolicyDescription(
        String policy,

        @JsonPropertyDescription("The policy with its preset expanded.")
        String yaml,

        @JsonPropertyDescription("The metric of a goal, or the trigger of a threshold.")
        String expression,

        @JsonPropertyDescription("below, above or track; null without a goal.") @Nullable String direction,

        @Nullable Double goal,

        @JsonPropertyDescription("The value that people released for the key; null if the file lacks the key.")
        @Nullable String declared) {}

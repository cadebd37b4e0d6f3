package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A key whose current value was set by a tuning policy. */
public record TunedValue(
        String key,

        @JsonPropertyDescription("The value that people released.")
        String declared,

        @JsonPropertyDescription("The value that the policy set.")
        String tuned,

        String policy) {}

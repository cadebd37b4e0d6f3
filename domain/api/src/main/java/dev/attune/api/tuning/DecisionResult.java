package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The result of a decision. */
public record DecisionResult(
        String outcome,

        @JsonPropertyDescription("The safety check that refused; empty for none.")
        String code,

        String key,
        String from,
        String to,
        String sentence) {}

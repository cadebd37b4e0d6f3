package dev.attune.api.catalog;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The rules that name an environment, application, file, key or policy. */
public record RuleList(List<Entry> rules) {
    /** A rule, and what it covers at present. */
    public record Entry(
            @JsonPropertyDescription("Such as schema, environment-key, rollout-policy, approvals or pin.")
            String kind,

            @JsonPropertyDescription("Empty for a rule of the whole environment.")
            String application,

            @JsonPropertyDescription("The file that has the rule as its content or setting; may be empty.")
            String file,

            String name,

            @JsonPropertyDescription("False if it covers nothing.")
            boolean matches,

            @JsonPropertyDescription("What it covers, or why it covers nothing.")
            String coverage) {}
}

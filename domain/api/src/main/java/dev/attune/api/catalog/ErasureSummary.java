package dev.attune.api.catalog;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The data that erasing a deleted environment or application removes, and what it leaves. */
public record ErasureSummary(
        String name,
        int files,
        int releases,
        int changes,
        int rollouts,

        @JsonPropertyDescription("The number of internal keys.")
        int keys,

        @JsonPropertyDescription("The settings and channels of the environment that lose the application.")
        List<String> rules,

        @JsonPropertyDescription(
                "The tokens, users, groups and trust rules with a pattern that selects the name. They stay.")
        List<String> grantHolders,

        @JsonPropertyDescription("The grants that name exactly this environment or application, each after its holder.")
        @Nullable List<String> removedGrants,

        @JsonPropertyDescription("The current files of other applications that keep a value through a reference.")
        List<String> referrers) {}

package dev.attune.api.catalog;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The setting of the whole server cluster for new environments. */
public record CatalogSettings(
        @JsonPropertyDescription("Whether an environment must be created before its first release.")
        boolean strict) {}

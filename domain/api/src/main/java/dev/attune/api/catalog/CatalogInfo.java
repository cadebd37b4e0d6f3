package dev.attune.api.catalog;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** An environment or application. */
public record CatalogInfo(
        String name,
        String description,
        String owner,
        boolean strict,
        @JsonPropertyDescription("The number of current files that the caller may see.") int files) {}

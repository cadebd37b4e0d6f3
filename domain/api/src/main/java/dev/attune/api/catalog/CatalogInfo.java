package dev.attune.api.catalog;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** An environment or application. */
public record CatalogInfo(
        String name,
        String description,
        String owner,
        boolean strict,

        @JsonPropertyDescription("The number of current files that the caller may see.")
        int files,

        @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}

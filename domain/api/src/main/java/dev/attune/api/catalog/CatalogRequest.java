package dev.attune.api.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Creates or updates an environment or application. An absent field keeps its value. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CatalogRequest(
        @Nullable String description,
        @Nullable String owner,

        @JsonPropertyDescription("Environments only: whether an application must be created before its first release.")
        @Nullable Boolean strict) {}

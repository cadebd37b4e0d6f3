package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The identity provider. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LoginProvider(@JsonPropertyDescription("Absent if none is configured.") @Nullable String provider) {}

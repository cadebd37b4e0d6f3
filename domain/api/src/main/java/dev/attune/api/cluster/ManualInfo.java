package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The site of the manual, to which the console links. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ManualInfo(
        @JsonPropertyDescription("Ends with a slash. Absent if the node has no --manual-url.") @Nullable String url) {}

package dev.attune.api.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The result of a write's bake time, for one application that uses it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BakeInfo(
        String application,

        @JsonPropertyDescription("baking, no-harm-seen, worse or not-judged")
        String result,

        @JsonPropertyDescription("The figures, or why the write was not judged. Absent while it is baking.") @Nullable String detail,

        @JsonPropertyDescription("When the bake time ends. Present only while it is baking.") @Nullable String until) {}

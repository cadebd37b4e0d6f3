package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The release that a write made current. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PublishResponse(
        @JsonUnwrapped ReleaseInfo info,

        @JsonPropertyDescription("False if the content was already current.")
        boolean created,

        @Nullable List<TunedValue> tuned,
        @Nullable String warning,

        @JsonPropertyDescription("References that have no value.") @Nullable List<String> unresolved) {}

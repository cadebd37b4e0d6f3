package dev.attune.api.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file's settings. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileSettingsResponse(
        @JsonProperty("public") boolean shared,
        String owner,
        List<String> tags,
        String schema,

        @JsonPropertyDescription("Absent if the suffix selects the format.") @Nullable String format,

        @JsonPropertyDescription("Patterns of the keys that a promotion leaves alone.") @Nullable List<String> environmentKeys) {}

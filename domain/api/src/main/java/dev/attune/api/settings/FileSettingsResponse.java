package dev.attune.api.settings;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** A file's settings. */
public record FileSettingsResponse(
        @JsonProperty("public") boolean shared, String owner, List<String> tags, String schema) {}

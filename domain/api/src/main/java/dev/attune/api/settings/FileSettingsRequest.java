package dev.attune.api.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces a file's settings. An absent field gets its default, but format and environmentKeys stay unchanged. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileSettingsRequest(
        @JsonProperty("public") @Nullable Boolean shared,
        @Nullable String owner,
        @Nullable List<String> tags,
        @Nullable String schema,
        @Nullable String format,
        @Nullable List<String> environmentKeys) {}

package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A release with its content. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileResponse(
        @JsonUnwrapped FileLocation location,
        @JsonUnwrapped ReleaseInfo info,
        boolean current,
        String format,

        @JsonPropertyDescription("Absent with brief=true.") @Nullable String text,

        @JsonPropertyDescription("The content of a binary file, whose text is empty.") @Nullable String base64,

        @JsonPropertyDescription("Absent if the format has no keys.") @Nullable Map<String, String> keys,

        @JsonPropertyDescription("The keys whose secrets the caller may not read.") @Nullable Map<String, String> maskedKeys,

        @JsonPropertyDescription("With secrets=mask, the keys that contain a secret.") @Nullable List<String> secretKeys) {}

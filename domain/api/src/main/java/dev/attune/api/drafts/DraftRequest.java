package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A content as text or in Base64. Without either, the current release is used. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DraftRequest(
        @Nullable String text,
        @Nullable String base64,

        @JsonPropertyDescription("Overrides the format of the file.") @Nullable String format,

        @Nullable List<Edit> edits) {
    /** Sets or removes one key. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            @Nullable String key,
            @Nullable String value,
            @Nullable Boolean remove,

            @JsonPropertyDescription(
                    "string, number, boolean, null, date or list. Defaults to the type of the old value.")
            @Nullable String type,

            @Nullable String profile) {}
}

package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of a content, and the content itself if it was edited. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DraftResponse(
        String format,
        @Nullable String text,

        @JsonPropertyDescription("Present if the content is not UTF-8.") @Nullable String base64,

        List<Key> keys) {
    /** One key with the position of its value. Lines and columns start at 1, and the end is exclusive. */
    public record Key(
            String key,

            @JsonPropertyDescription("The mask for a secret.")
            String value,

            String type,
            boolean secret,

            @JsonInclude(JsonInclude.Include.NON_NULL)
            @JsonPropertyDescription("True for a secret without a value; otherwise absent.")
            @Nullable Boolean unset,

            String comment,
            String profile,
            int line,
            int column,
            int endLine,
            int endColumn) {}
}

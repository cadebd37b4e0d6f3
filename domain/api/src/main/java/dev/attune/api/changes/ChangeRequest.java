package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates or replaces a draft. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangeRequest(@Nullable String message, @Nullable List<Edit> edits) {
    /** The edit of one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            @Nullable String application,
            @Nullable String cluster,
            @Nullable String file,
            @JsonPropertyDescription("The release that was edited; 0 for a new file.") @Nullable Long base,
            @JsonPropertyDescription("Without text and base64, the file is deleted.") @Nullable String text,
            @Nullable String base64) {}
}

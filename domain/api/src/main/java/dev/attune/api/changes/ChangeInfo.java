package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangeInfo(
        String id,
        String state,
        String author,
        String message,
        String created,
        List<String> approvers,
        @Nullable String due,
        @Nullable String note,
        List<Edit> edits,

        @JsonPropertyDescription("Present when one change is read.") @Nullable String digest,

        @JsonPropertyDescription("True if it conflicts with a newer release; otherwise absent.") @Nullable Boolean outdated,

        @JsonPropertyDescription("Who has undone it; otherwise absent.") @Nullable String undoneBy,

        @JsonPropertyDescription(
                "refused, rolled-back or not-released, if an approved change was not released. The note says why.")
        @Nullable String failure,

        @JsonPropertyDescription(
                "True if it is REJECTED because it was closed or superseded, and not by a reviewer. The note says which.")
        @Nullable Boolean closed) {
    /** The edit of one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            String application,
            String cluster,
            String file,
            boolean delete,
            long base,
            @Nullable Long release,

            @JsonPropertyDescription("Present when one change is read.") @Nullable String text,

            @JsonPropertyDescription(
                    "The file settings or the canary rule that the release changes, one line for each.")
            @Nullable List<String> settings,

            @JsonPropertyDescription("The name of the canary rule that the edit is for.") @Nullable String canary) {}
}

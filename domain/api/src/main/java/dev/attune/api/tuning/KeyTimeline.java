package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The history of a key, oldest first. */
public record KeyTimeline(List<Entry> entries) {
    /** A release, a deletion or a decision. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String time,
            String what,
            String by,
            String text,
            long number,

            @JsonPropertyDescription("Absent if the value did not change or was removed.") @Nullable String value,

            @JsonPropertyDescription("True if the key was removed or its file was deleted; otherwise absent.") @Nullable Boolean removed) {}
}

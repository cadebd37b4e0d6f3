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

            @JsonPropertyDescription("True if the key was removed or its file was deleted; otherwise absent.") @Nullable Boolean removed,

            @JsonPropertyDescription("The outcome of its write, as in the history. Absent for a decision or a gap.")
            @Nullable String outcome,

            @JsonPropertyDescription("True if a test or a person has ended its write; otherwise absent.") @Nullable Boolean stopped) {
        /** Creates the entry of a decision or a gap. */
        public Entry(String time, String what, String by, String text, long number) {
            this(time, what, by, text, number, null, null, null, null);
        }
    }
}

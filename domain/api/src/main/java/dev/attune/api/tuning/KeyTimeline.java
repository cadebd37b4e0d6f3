package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The history of a key, oldest first. */
public record KeyTimeline(List<Entry> entries) {
    /** A release or a decision. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String time,
            String what,
            String by,
            String text,
            long number,
            @JsonPropertyDescription("Absent if the value did not change.") @Nullable String value) {}
}

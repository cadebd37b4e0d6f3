package dev.attune.api.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of audit records, newest first. */
public record AuditPage(
        List<Entry> records,

        @JsonPropertyDescription(
                "The start of the next page; null on the last page. Other pages can be short or empty too.")
        @Nullable Long before,

        @JsonPropertyDescription(
                "Present on the last page if retention has removed a part of the period: the time of the oldest record.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable String retainedSince) {
    /** An audit record. */
    public record Entry(
            long number,
            long revision,
            String time,
            String who,
            String action,
            String target,
            String detail,
            String hash) {}
}

package dev.attune.api.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.files.DiffResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of an application's events, newest first. */
public record TimelinePage(
        List<Entry> entries,

        @JsonPropertyDescription("The start of the next page; null on the last page.") @Nullable String before) {
    /** A release, a deletion, a decision or a rollout. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String time,
            String cluster,
            String file,
            String what,
            String by,
            String text,
            @Nullable Long release,
            @Nullable String outcome,
            List<DiffResponse.Key> keys,
            @JsonUnwrapped Origin origin) {}

    /** The cause of an entry. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Origin(
            @Nullable Long rollout,
            @Nullable String change,
            @Nullable String policy,
            @Nullable Long decision,

            @JsonPropertyDescription(
                    "When the release of a promoted canary rule was written. The entry has the time of the promotion.")
            @Nullable String canarySince,

            @JsonPropertyDescription("True for an emergency release; otherwise absent.") @Nullable Boolean emergency) {}
}

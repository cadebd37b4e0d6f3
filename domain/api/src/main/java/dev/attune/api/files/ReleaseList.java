package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of a file's releases, newest first. */
public record ReleaseList(
        long revision,

        @JsonPropertyDescription("Null if the file is deleted.") @Nullable Long current,

        List<Entry> releases,

        @JsonPropertyDescription("The start of the next page; null on the last page.") @Nullable Long before) {
    /** A release and its state. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            @JsonUnwrapped ReleaseInfo info,
            boolean gray,

            @JsonPropertyDescription("Whether the release ever became current.") @Nullable String outcome,

            @JsonPropertyDescription("The canary rule that serves this release, or a merged copy of it.") @Nullable String rule,

            @JsonPropertyDescription("True for an emergency release; otherwise absent.") @Nullable Boolean emergency,

            @JsonPropertyDescription(
                    "For the outcome aborted: refused or rolled-back, as in the history. Absent if unknown.")
            @Nullable String result,

            @JsonPropertyDescription(
                    "True if a test or a person has ended it before it reached all instances; otherwise absent.")
            @Nullable Boolean stopped,

            @JsonPropertyDescription(
                    "For a copy of a canary rule's or a rollout's version: the release that was merged into it.")
            @Nullable Long mergedWith,

            @JsonPropertyDescription("When such a copy became current.") @Nullable String activated,

            @JsonPropertyDescription("True if another release stands for the same write; otherwise absent.") @Nullable Boolean hidden) {}
}

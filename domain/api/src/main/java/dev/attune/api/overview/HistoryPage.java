package dev.attune.api.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.rollouts.WriteCourse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the writes of an environment or an application, newest first. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HistoryPage(
        List<Write> writes,

        @JsonPropertyDescription("The start of the next page; absent on the last page. Other pages can be empty too.")
        @Nullable Long before,

        @JsonPropertyDescription(
                "Present if the retention of the audit log has removed a part of the period: the time of its oldest record.")
        @Nullable String retainedSince,

        @JsonPropertyDescription("The imported files whose writes are missing, because the caller may not read them.")
        @Nullable List<String> unreadable) {
    /** A write, or a run of tuning steps in one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Write(
            @JsonPropertyDescription("Identifies the write, as for an undo.")
            long revision,

            String time,
            String author,
            String message,
            @JsonUnwrapped Origin origin,
            List<File> files,

            @JsonPropertyDescription("The number of further files.") @Nullable Integer moreFiles,

            @JsonUnwrapped Result result,
            @JsonUnwrapped WriteCourse course,

            @JsonPropertyDescription("Present if the write was released, and has been undone since.") @Nullable Undo undone,

            @JsonPropertyDescription(
                    "The results of its bake time, for the first 200 applications that use it and report metrics or logs, the worse ones first. Absent for none.")
            @Nullable List<BakeInfo> bake) {}

    /** The rollback that has undone a write. */
    public record Undo(String by, String time, long revision) {}

    /** The way in which a write was made. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Origin(
            @Nullable String change,
            @Nullable List<String> approvers,

            @JsonPropertyDescription("Who released the change request, unless that was its author.") @Nullable String releasedBy,

            @Nullable Long rollout,
            @Nullable Boolean emergency,

            @JsonPropertyDescription("True if its author has said that the effect is intended; otherwise absent.")
            @Nullable Boolean intended,

            @JsonPropertyDescription(
                    "The checks that it had to get: canary or stages (the vote and a test); unprotected, listed-keys, intended, undo, emergency, flag-off, incident or cannot-wait (only the vote); or immediate or forced (none). Absent for a restart, and for writes of earlier versions.")
            @Nullable String checks,

            @JsonPropertyDescription("The number of tuning steps, if there are several.") @Nullable Integer steps,

            @JsonPropertyDescription("The time of the first of these steps.") @Nullable String since) {}

    /** The outcome of a write. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Result(
            @JsonPropertyDescription(
                    "released, refused, rolled-back or in-progress; for a restart, completed, failed or in-progress")
            String outcome,

            @JsonPropertyDescription(
                    "True if a test or a person has ended it before it reached all instances; otherwise absent.")
            @Nullable Boolean stopped,

            @JsonPropertyDescription("When its rollout ended.") @Nullable String ended,

            @Nullable String reason,

            @JsonPropertyDescription("What the instances reported at that time; absent if none was asked.") @Nullable String delivery,

            @JsonPropertyDescription("The other applications whose instances got it through an import.") @Nullable List<String> importers,

            @JsonPropertyDescription(
                    "True if further importers may have got it, whose names are not stored; otherwise absent.")
            @Nullable Boolean moreImporters) {}

    /** The edit of one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record File(
            String application,
            String cluster,
            String file,

            @JsonPropertyDescription(
                    "release, rollback, tuning, delete, canary-set, canary-change, canary-drop, canary-release, or restart of the application")
            String action,

            @Nullable Long release,
            @Nullable String rule,

            @JsonPropertyDescription(
                    "The changed keys, with secrets masked and long values shortened. Refused values are not stored. Absent if a release is not retained.")
            @Nullable List<DiffResponse.Key> keys,

            @JsonPropertyDescription("The number of further changed keys.") @Nullable Integer moreKeys) {}
}

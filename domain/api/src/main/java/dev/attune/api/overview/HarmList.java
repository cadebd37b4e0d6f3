package dev.attune.api.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The applications that are worse since a write, and have not recovered. */
public record HarmList(List<Entry> findings) {
    /** One application. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String application,

            @JsonPropertyDescription("worse; undone, until it recovers; or not-recovered, two minutes after an undo")
            String state,

            @JsonPropertyDescription("When the harm was found.")
            String since,

            @JsonPropertyDescription("The figures before and after.")
            String figures,

            @JsonPropertyDescription(
                    "dies, unready, fails, rejects, abandoned, redirects, silent, slows, new-error, multiplies or guard")
            String kind,

            @JsonPropertyDescription(
                    "The work that is harmed, and that the chart counts: messages, calls, queries, runs, operations or outgoing; absent for HTTP requests.")
            @Nullable String work,

            @JsonPropertyDescription("Such as why the write was not undone automatically.") @Nullable String remark,

            @JsonPropertyDescription("The write or the tuning steps that are blamed, oldest first.")
            List<Suspect> writes,

            @JsonPropertyDescription("The other recent writes, and former suspects that were cleared, oldest first.")
            List<Suspect> others,

            @JsonPropertyDescription("The application's totals in each metric step, until the state last changed.")
            List<Point> chart) {}

    /** A write that may be the cause. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Suspect(
            @JsonPropertyDescription("Identifies the write, as for an undo.")
            long revision,

            String time,
            String author,

            @JsonPropertyDescription("The first of the changed keys, or the names of files without keys.")
            List<String> keys,

            @Nullable Integer moreKeys,

            @JsonPropertyDescription("The command that undoes it; absent for a restart.") @Nullable String undo,

            @JsonPropertyDescription(
                    "Whether the undo route accepts it, which it does not for a canary rule or a restart.")
            boolean undoable,

            @Nullable String undoneBy,

            @JsonPropertyDescription("The command that brings it back, if it was undone automatically.") @Nullable String repeat,

            @JsonPropertyDescription("Whether it was probably not the cause, because the harm outlasted its undo.")
            boolean cleared) {}

    /** The requests and error lines of one step. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Point(
            @JsonPropertyDescription("The end of the step.") String time,
            long succeeded,

            @JsonPropertyDescription("5xx responses, or other work that failed.")
            long failed,

            @JsonPropertyDescription("Redirects, 4xx responses and abandoned requests.")
            long other,

            @JsonPropertyDescription("Absent without a successful request.") @Nullable Double meanMillis,

            long errorLines) {}
}

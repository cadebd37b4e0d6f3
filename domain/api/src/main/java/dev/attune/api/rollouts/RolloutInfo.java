package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A rollout. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RolloutInfo(
        long number,
        String environment,
        @JsonUnwrapped Progress progress,
        String author,
        String message,
        int targets,
        String created,

        @JsonPropertyDescription("The start of the current phase.")
        String moved,

        @Nullable String change,
        @JsonUnwrapped Plan plan) {
    /** The position of a rollout. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Progress(
            String phase,
            long step,
            int stage,
            boolean paused,
            boolean ended,

            @JsonPropertyDescription("For people. Its wording can change.")
            String reason,

            @JsonPropertyDescription(
                    "Why it is at this step: test-failed, canary-idle, untested, not-judged, paused-by-command, stopped-by-command, crash-loop or gave-way. Absent for any other reason.")
            @Nullable String cause,

            @JsonPropertyDescription("True while no instance has the value, between two tests; otherwise absent.")
            @Nullable Boolean withdrawn,

            @JsonPropertyDescription(
                    "True if a test or a person has ended it before it reached all instances; otherwise absent.")
            @Nullable Boolean stopped) {}

    /** The strategy and the files. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Plan(
            String strategy,
            @Nullable Double quorumPercent,
            @Nullable String onInconclusive,
            @Nullable List<Stage> stages,
            List<Move> files,

            @JsonPropertyDescription("Present if the rollout restarts instances on which a key is not live.") @Nullable Restart restart) {}

    /** The restarts of a rollout. */
    public record Restart(
            int batch,
            double timeoutSeconds,

            @JsonPropertyDescription("Whether the rollout only works through pending restarts, and changes no file.")
            boolean pendingOnly) {}

    /** A stage of a progressive rollout. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Stage(@Nullable Integer count, @Nullable Double percent, double seconds, boolean judged) {}

    /** The old and the new release of a file. */
    public record Move(String application, String cluster, String file, long before, long after) {}
}

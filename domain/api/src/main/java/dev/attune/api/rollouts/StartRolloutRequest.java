package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts a rollout. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StartRolloutRequest(
        @Nullable String message,
        @Nullable List<Edit> files,

        @JsonPropertyDescription(
                "atomic, progressive, immediate or policy. The default is the rollout policy of a changed key, or else atomic.")
        @Nullable String strategy,

        @Nullable Integer quorumPercent,
        @Nullable Deadlines seconds,
        @Nullable List<Stage> stages,
        @Nullable Tolerance tolerance,
        @Nullable String webhook,

        @JsonPropertyDescription("If another rollout changes a file: refuse (default), queue or override.") @Nullable String taken,

        @JsonPropertyDescription("The metric checks of a progressive rollout, written as in a policy.") @Nullable String guards,

        @JsonPropertyDescription(
                "Restarts the instances on which a changed key is not live. When absent, the rollout policy and the environment decide.")
        @Nullable Restart restart) {
    /** Creates a request that says nothing about restarts. */
    public StartRolloutRequest(
            @Nullable String message,
            @Nullable List<Edit> files,
            @Nullable String strategy,
            @Nullable Integer quorumPercent,
            @Nullable Deadlines seconds,
            @Nullable List<Stage> stages,
            @Nullable Tolerance tolerance,
            @Nullable String webhook,
            @Nullable String taken,
            @Nullable String guards) {
        this(message, files, strategy, quorumPercent, seconds, stages, tolerance, webhook, taken, guards, null);
    }

    /** Returns a copy with another webhook. */
    public StartRolloutRequest withWebhook(String url) {
        return new StartRolloutRequest(
                message, files, strategy, quorumPercent, seconds, stages, tolerance, url, taken, guards, restart);
    }

    /** How instances are restarted. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Restart(
            @JsonPropertyDescription("True by default. False overrides the rollout policy and the environment.")
            @Nullable Boolean enabled,

            @JsonPropertyDescription("How many instances restart at the same time; 1 by default.") @Nullable Integer batch,

            @JsonPropertyDescription("How long an instance has to stop, start and stay up; 300 by default.") @Nullable Double timeoutSeconds,

            @JsonPropertyDescription("True restarts the instances whatever their key status says.") @Nullable Boolean all) {}

    /** The edit of one file, with exactly one of text, base64, set, release and delete. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            @Nullable String application,
            @Nullable String cluster,
            @Nullable String file,
            @Nullable String text,

            @JsonPropertyDescription("The keys to change.") @Nullable Map<String, String> set,

            @JsonPropertyDescription("The release to go back to.") @Nullable Long release,

            @Nullable Boolean delete,
            @Nullable Long base,

            @JsonPropertyDescription("Content that is not UTF-8, in place of text.") @Nullable String base64) {}

    /** The deadlines in seconds. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Deadlines(
            @Nullable Double prepare,
            @Nullable Double stage,
            @Nullable Double apply,
            @Nullable Double undo,
            @Nullable Double lost,
            @Nullable Double verdict) {}

    /** A stage of a progressive rollout. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Stage(
            @Nullable Integer count,
            @Nullable Double percent,
            @Nullable Double seconds,
            @Nullable Boolean judged) {}

    /** The failures that a progressive rollout tolerates. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Tolerance(
            @Nullable Integer lost,
            @Nullable Integer refused,

            @JsonPropertyDescription("hold (default) or revert") @Nullable String inconclusive) {}

    /** Returns whether this asks for something else than the rollout policy and the environment would do. */
    public boolean replacesDefault() {
        return (strategy != null && !strategy.equals("policy"))
                || Stream.of(stages, guards, tolerance, quorumPercent, restart).anyMatch(Objects::nonNull);
    }
}

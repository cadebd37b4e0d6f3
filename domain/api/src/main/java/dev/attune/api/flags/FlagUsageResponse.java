package dev.attune.api.flags;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The use of the flags in one application's {@code flags.json}, as {@code GET /api/v1/envs/{env}/apps/{app}/flags/usage} returns it. For the shared
 * file, it has the uses of all applications that the caller may read.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FlagUsageResponse(
        @JsonPropertyDescription(
                "The flags that applications have evaluated in the last 30 days, by name and application.")
        List<Use> uses,

        @JsonPropertyDescription("The flags that applications have asked for, and that did not exist.")
        List<Use> missing,

        @JsonPropertyDescription(
                "The work of the users whom a flag assigns at random, for its newest definition in each application.")
        List<Comparison> comparisons,

        @JsonPropertyDescription("The newest harmful variant of each flag, for a day.")
        List<Finding> findings,

        @JsonPropertyDescription("The flags that a rollout is changing, so that some instances have another version.")
        List<Pending> pending) {

    /** What a flag serves on the instances that a rollout has reached. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Pending(String flag, String serves, long rollout) {}

    /** An application's use of a flag. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Use(
            String flag,
            String application,

            @JsonPropertyDescription("Accurate to a minute, or to an hour after a change of the leader.")
            String lastUsed) {}

    /** The variants of a flag in one application. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Comparison(String flag, String application, String since, List<Variant> variants) {}

    /** The requests, messages and jobs that have evaluated a variant. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Variant(
            String name,
            long work,
            long failures,

            @JsonPropertyDescription("The mean duration of the work that did not fail.") @Nullable Double meanMillis,

            @JsonPropertyDescription("The recent users that the verdict is based on; at most 512.")
            int users,

            @JsonPropertyDescription("Those of them who had a failure.")
            int failingUsers,

            @JsonPropertyDescription("worse, no-harm-seen or too-few-users")
            String verdict) {}

    /** A variant that did clearly worse than the others. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Finding(
            String flag,
            String variant,
            String application,
            String time,
            boolean takenBack,

            @JsonPropertyDescription("The harm, and what Attune did or advises, in sentences.")
            String message) {}
}

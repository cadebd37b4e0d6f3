package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.instances.UnreachableNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The instances of a rollout. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RolloutInstanceList(
        int count,
        List<Target> instances,
        long revision,
        @Nullable List<Bystander> notAsked,

        @Nullable @JsonPropertyDescription("The nodes that do not respond. Their instances may lack the release.")
        List<UnreachableNode> unreachable,

        @JsonPropertyDescription("True if the limit has left out instances.") @Nullable Boolean truncated) {
    /** A targeted instance. */
    public record Target(
            String application,
            String id,
            String state,
            String reason,
            String notInEffect,
            long step,
            String time,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean restarted,

            @JsonPropertyDescription("True if a LOST instance has shut down gracefully.")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable Boolean left,

            @JsonPropertyDescription("Why it is in its state, such as stalled or stuck, if a decision depends on that.")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable String cause) {}

    /** A connected instance that does not take part in rollouts. */
    public record Bystander(String application, String id) {}
}

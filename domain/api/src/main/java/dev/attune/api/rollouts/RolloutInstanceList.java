package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The instances of a rollout. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RolloutInstanceList(
        int count, List<Target> instances, long revision, @Nullable List<Bystander> notAsked) {
    /** A targeted instance. */
    public record Target(
            String application, String id, String state, String reason, String notInEffect, long step, String time) {}

    /** A connected instance that does not take part in rollouts. */
    public record Bystander(String application, String id) {}
}

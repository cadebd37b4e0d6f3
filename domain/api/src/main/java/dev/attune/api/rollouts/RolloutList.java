package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rollouts of an environment, newest first. */
public record RolloutList(
        List<RolloutInfo> rollouts,

        @JsonPropertyDescription("Whether older rollouts were omitted.")
        boolean truncated,

        @JsonPropertyDescription("The number of the write that each rollout delivers, by the rollout's number.")
        @Nullable Map<String, Long> writes) {}

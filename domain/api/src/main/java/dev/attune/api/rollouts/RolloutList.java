package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The rollouts of an environment, newest first. */
public record RolloutList(
        List<RolloutInfo> rollouts,
        @JsonPropertyDescription("Whether older rollouts were omitted.") boolean truncated) {}

package dev.attune.api.rollouts;

import java.util.List;

/** The rollouts of an environment, newest first. */
public record RolloutList(List<RolloutInfo> rollouts) {}

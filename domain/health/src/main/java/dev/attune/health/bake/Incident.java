package dev.attune.health.bake;

import dev.attune.health.compare.Harm;

/**
 * How an application is worse than in its last hour.
 *
 * @param isOnOneInstance whether a single instance accounts for it. That is no incident if the instance may be a present or recent canary
 */
public record Incident(Harm harm, boolean isOnOneInstance) {}

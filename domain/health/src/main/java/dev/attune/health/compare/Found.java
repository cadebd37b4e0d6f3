package dev.attune.health.compare;

/** Harm, and how many steps ago it had begun at the latest. */
public record Found(Harm harm, int stepsSinceOnset) {}

package dev.attune.api.cluster;

/** The compatibility level, which is always 6. The last release's CLI reads this. */
public record LevelInfo(int level, int newest) {}

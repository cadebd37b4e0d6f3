package dev.attune.tuning.control;

/**
 * Where a goal policy may move its key.
 *
 * @param helps the direction of the key that moves the metric towards the goal: 1, -1, or 0 if the policy does not say
 * @param reclaims whether the key may also pass its declared value in the other direction while the goal is met
 * @param isShare whether the metric is a share of the work, between 0 and 1
 * @param namesThroughput whether the policy has a throughput, even if that has no data yet
 */
public record KeyDirection(int helps, boolean reclaims, boolean isShare, boolean namesThroughput) {
    public KeyDirection {
        if (Math.abs(helps) > 1) throw new IllegalArgumentException("helps: " + helps + " (expected: -1, 0 or 1)");
    }
}

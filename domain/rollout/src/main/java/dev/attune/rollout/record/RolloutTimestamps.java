package dev.attune.rollout.record;

/**
 * When a rollout was created and when it entered its phase, in epoch milliseconds on the writer's clock. Used for
 * display and comparisons; no deadline depends on them (R7).
 */
public record RolloutTimestamps(long createdMillis, long phaseMillis) {
    public RolloutTimestamps {
        if (createdMillis < 0)
            throw new IllegalArgumentException("createdMillis: " + createdMillis + " (expected: >= 0)");
        if (phaseMillis < 0) throw new IllegalArgumentException("phaseMillis: " + phaseMillis + " (expected: >= 0)");
    }
}

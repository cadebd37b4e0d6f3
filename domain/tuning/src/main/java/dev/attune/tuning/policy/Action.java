package dev.attune.tuning.policy;

import dev.attune.model.config.Names;
import dev.attune.tuning.control.ValueRange;
import java.util.List;
import java.util.Optional;

/**
 * What a policy changes and how the change is rolled out.
 *
 * @param file the file that contains the keys, in the policy's application and overlay
 * @param ranges the ranges of the keys, in their order; empty for non-numeric keys
 * @param priority the highest priority owns the key
 * @param verifyMillis how long an immediate change is monitored
 * @param yieldsToRolloutPolicy whether a rollout policy that covers the key takes precedence over {@code strategy}
 * @param total the limit of the key's sum over all instances; positive infinity for none
 */
public record Action(
        String file,
        List<ValueRange> ranges,
        Strategy strategy,
        int priority,
        long verifyMillis,
        boolean yieldsToRolloutPolicy,
        double total) {
    /** The default file of a policy. */
    public static final String USUAL_FILE = "application.yaml";

    static final int PRIORITY_MIN = -1_000;

    private static final long VERIFY_MILLIS_MAX = 24L * 3_600_000;

    /** How a change is rolled out. */
    public enum Strategy {
        /** To all instances at once, then verified. */
        IMMEDIATE,
        /** In stages, each of which is evaluated. */
        PROGRESSIVE,
        /** To all instances or none. */
        ATOMIC
    }

    public Action {
        Names.require("file", file);
        ranges = List.copyOf(ranges);
        if (priority < PRIORITY_MIN || priority > 1_000)
            throw new IllegalArgumentException("priority: " + priority + " (expected: -1000..1000)");
        if (verifyMillis < 0 || verifyMillis > VERIFY_MILLIS_MAX)
            throw new IllegalArgumentException("verify: " + verifyMillis + " ms (expected: up to 1d)");

        if (total != Double.POSITIVE_INFINITY
                && (ranges.size() != 1 || total < ranges.get(0).min() || total <= 0))
            throw new IllegalArgumentException(
                    "total: " + total + " (expected: at least the lowest value of a key with a range or an envelope)");
    }

    /** Returns the range of the first key. */
    public Optional<ValueRange> range() {
        return ranges.stream().findFirst();
    }
}

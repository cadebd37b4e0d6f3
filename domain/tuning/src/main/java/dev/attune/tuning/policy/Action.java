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
 * @param combine how conflicts with other policies on the same key are resolved
 * @param priority the highest priority owns the key
 * @param verifyMillis how long an immediate change is monitored
 * @param holdoutMillis how long a fifth of the instances keeps the old value of an immediate change, as a control
 *     group; 0 for no holdout
 * @param yieldsToRolloutPolicy whether a rollout policy that covers the key takes precedence over {@code strategy}
 * @param stagedByDefault whether {@code strategy} is progressive only because the policy names none
 * @param total the limit of the key's sum over all instances; positive infinity for none
 */
public record Action(
        String file,
        List<ValueRange> ranges,
        Strategy strategy,
        Combine combine,
        int priority,
        long verifyMillis,
        long holdoutMillis,
        boolean yieldsToRolloutPolicy,
        boolean stagedByDefault,
        double total) {
    /** The default file of a policy. */
    public static final String USUAL_FILE = "application.yaml";

    /** A shorter holdout has too few points to compare. With more than an hour, the change is not immediate. */
    private static final long HOLDOUT_MILLIS_MIN = 60_000;

    private static final long HOLDOUT_MILLIS_MAX = 3_600_000;
    private static final long VERIFY_MILLIS_MAX = 24L * 3_600_000;

    /** How a change is rolled out. */
    public enum Strategy {
        /** To all instances at once, then verified. Only within an envelope that is known to be safe. */
        IMMEDIATE,
        /** In stages, each of which is evaluated. */
        PROGRESSIVE,
        /** To all instances or none. */
        ATOMIC
    }

    /** How conflicts between policies on the same key are resolved. */
    public enum Combine {
        /** The policy with the highest priority owns the key. */
        PRIORITY,
        /** The safest proposal wins, among the policies that all use this option. */
        SAFEST
    }

    public Action {
        Names.require("file", file);
        ranges = List.copyOf(ranges);
        if (priority < -1_000 || priority > 1_000)
            throw new IllegalArgumentException("priority: " + priority + " (expected: -1000..1000)");
        if (verifyMillis < 0 || verifyMillis > VERIFY_MILLIS_MAX)
            throw new IllegalArgumentException("verify: " + verifyMillis + " ms (expected: up to 1d)");
        if (holdoutMillis != 0 && (holdoutMillis < HOLDOUT_MILLIS_MIN || holdoutMillis > HOLDOUT_MILLIS_MAX))
            throw new IllegalArgumentException("holdout: " + holdoutMillis + " ms (expected: 0, or 1m..1h)");
        if (holdoutMillis != 0 && strategy != Strategy.IMMEDIATE)
            throw new IllegalArgumentException(
                    "holdout: with strategy " + strategy.name().toLowerCase(java.util.Locale.ROOT)
                            + " (expected: immediate, as others compare by themselves)");
        if (total != Double.POSITIVE_INFINITY
                && (ranges.size() != 1 || total < ranges.get(0).min() || total <= 0))
            throw new IllegalArgumentException(
                    "total: " + total + " (expected: at least the lowest value of a key with a range or an envelope)");
        if (combine == Combine.SAFEST && (ranges.isEmpty() || ranges.get(0).relief() == ValueRange.Relief.NONE))
            throw new IllegalArgumentException(
                    "combine: safest without a safe direction (expected: relief of the range)");
    }

    /** Returns the range of the first key. */
    public Optional<ValueRange> range() {
        return ranges.stream().findFirst();
    }
}

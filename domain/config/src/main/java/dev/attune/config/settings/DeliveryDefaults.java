package dev.attune.config.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How an environment delivers the writes that name no strategy.
 *
 * @param strategy null for the default, which is {@code checked}
 * @param voteSeconds how long a checked write waits for an instance's vote
 * @param protect whether a write goes through a canary, and its bake time undoes harm
 */
public record DeliveryDefaults(
        @Nullable WriteStrategy strategy,
        int voteSeconds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean protect) {
    /** The settings of a new environment. */
    public static final DeliveryDefaults DEFAULT = new DeliveryDefaults(null, 2, false);

    private static final int VOTE_SECONDS_MAX = 60;

    public DeliveryDefaults {
        // Other writes do not wait for an atomic rollout, so concurrent ones would fail.
        if (strategy == WriteStrategy.ATOMIC)
            throw new IllegalArgumentException("strategy: atomic (expected: checked or immediate)");
        if (protect && strategy == WriteStrategy.IMMEDIATE)
            throw new IllegalArgumentException("strategy: immediate in a protected environment (expected: checked)");
        if (voteSeconds < 1 || voteSeconds > VOTE_SECONDS_MAX)
            throw new IllegalArgumentException(
                    "voteSeconds: " + voteSeconds + " (expected: 1.." + VOTE_SECONDS_MAX + ")");
    }

    public WriteStrategy strategyOrDefault() {
        return strategy == null ? WriteStrategy.CHECKED : strategy;
    }
}

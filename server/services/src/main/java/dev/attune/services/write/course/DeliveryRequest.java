package dev.attune.services.write.course;

import dev.attune.config.settings.WriteStrategy;
import dev.attune.services.write.plan.VersionMerger;
import org.jspecify.annotations.Nullable;

/**
 * What a writer has declared about the delivery of its batch.
 *
 * @param strategy null for the default of the environment
 * @param change the id of the change whose edits these are; empty for none
 */
public record DeliveryRequest(Kind kind, @Nullable WriteStrategy strategy, String change) {
    /** Who delivers the write. */
    public enum Kind {
        /** An ordinary write, which Attune delivers. */
        DIRECT,
        /** A write that waits for its turn, and that no instance votes on: a step of a tuning policy, which has guards of its own. */
        UNVOTED,
        /** A rollout that the caller stores, when its turn has come. */
        ROLLOUT,
        /** A rollout whose caller handles the running rollouts of the same keys. */
        ROLLOUT_OF_KEYS,
        /** A rollout whose caller handles all running rollouts of its files. */
        ROLLOUT_OF_FILES
    }

    public static DeliveryRequest direct(@Nullable WriteStrategy strategy, String change) {
        return new DeliveryRequest(Kind.DIRECT, strategy, change);
    }

    public static DeliveryRequest of(Kind kind) {
        return new DeliveryRequest(kind, null, "");
    }

    public boolean handlesRollouts() {
        return kind == Kind.ROLLOUT_OF_KEYS || kind == Kind.ROLLOUT_OF_FILES;
    }

    /** Where immediate is only the default strategy, a write ends no rollout that somebody has started. */
    public VersionMerger.Mode toMergeMode() {
        if (kind == Kind.ROLLOUT_OF_FILES) return VersionMerger.Mode.EXCLUSIVE;
        return strategy == WriteStrategy.IMMEDIATE ? VersionMerger.Mode.URGENT : VersionMerger.Mode.ORDINARY;
    }
}

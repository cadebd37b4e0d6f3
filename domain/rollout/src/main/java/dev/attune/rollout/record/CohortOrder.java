package dev.attune.rollout.record;

import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;

/**
 * The order in which a rollout's targets join its cohorts. It is a hash of rollout and instance, so each rollout starts
 * with different instances and the order need not be stored.
 */
public final class CohortOrder {
    private CohortOrder() {}

    /** Returns the position of a target, which is its hash unless the rollout has assigned another one. */
    public static long of(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        long assigned = progress.placement().place();
        return assigned == TargetPlacement.BY_HASH ? of(record.environment(), record.number(), instance) : assigned;
    }

    /** Returns the hash of an instance: 0 or more, the smallest first. */
    public static long of(String environment, long rollout, InstanceRef instance) {
        String text = environment + "\n" + rollout + "\n" + instance.application() + "\n" + instance.id();
        return Long.parseUnsignedLong(Digests.sha256(Bytes.utf8(text)).substring(0, 16), 16) >>> 1;
    }
}

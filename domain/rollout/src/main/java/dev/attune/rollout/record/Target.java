package dev.attune.rollout.record;

import dev.attune.model.kv.KeyValue;

/**
 * The stored state of a target.
 *
 * @param revision the revision of its key, which its next update compares
 */
public record Target(InstanceProgress progress, long revision) {
    /** Reads the key of a target. */
    public static Target decode(KeyValue stored) {
        return new Target(RolloutRecordCodec.decodeProgress(stored.value()), stored.modRevision());
    }
}

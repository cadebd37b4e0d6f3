package dev.attune.rollout.coordinate;

import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;

/**
 * An update of one target's stored progress.
 *
 * @param expectedRevision the current revision of its key; 0 if the key does not exist yet
 */
public record InstanceChange(InstanceRef instance, InstanceProgress next, long expectedRevision) {}

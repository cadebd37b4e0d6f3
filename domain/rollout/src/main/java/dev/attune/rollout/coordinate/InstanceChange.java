package dev.attune.rollout.coordinate;

import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.TargetPlacement;

/**
 * An update of one target's stored progress.
 *
 * @param expectedRevision the current revision of its key; 0 if the key does not exist yet
 */
public record InstanceChange(InstanceRef instance, InstanceProgress next, long expectedRevision) {
    /** Returns this change for a target that belongs to no stage. */
    public InstanceChange placeLast() {
        return new InstanceChange(
                instance, next.withPlacement(next.placement().withPlace(TargetPlacement.LAST)), expectedRevision);
    }
}

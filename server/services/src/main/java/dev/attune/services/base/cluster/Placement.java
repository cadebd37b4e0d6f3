package dev.attune.services.base.cluster;

import dev.attune.model.config.Names;

/**
 * The location of a node, and whether it is a read replica.
 *
 * @param dataCenter empty for none
 * @param replica whether the node stays a learner, and keeps serving while it is cut off from the leader
 */
public record Placement(String dataCenter, boolean replica) {
    public static final Placement NONE = new Placement("", false);

    public Placement {
        if (!dataCenter.isEmpty()) Names.require("data center", dataCenter);
    }
}

package dev.attune.services.base.cluster;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import java.util.List;
import java.util.Set;

/**
 * One node's view of its cluster at one moment.
 *
 * @param clusterId identifies the data, so that clients notice when they reach another cluster; empty before the
 *     cluster is initialized
 * @param networkId the id that members exchange when they connect
 * @param log this node's view of the log
 * @param revision this node's newest revision
 * @param stateHash the hash of this node's state, equal on all members at the same applied index
 * @param members the known addresses of the members
 * @param drained the members that an administrator has drained
 * @param alarms the problems that need an operator; empty if there are none
 */
public record ClusterStatus(
        String clusterId,
        String networkId,
        LogStatus log,
        long revision,
        String stateHash,
        List<Member> members,
        Set<MemberId> drained,
        List<String> alarms) {
    public ClusterStatus {
        members = List.copyOf(members);
        drained = Set.copyOf(drained);
        alarms = List.copyOf(alarms);
    }
}

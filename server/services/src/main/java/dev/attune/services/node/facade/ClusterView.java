package dev.attune.services.node.facade;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.services.base.cluster.ClusterStatus;
import java.util.List;
import java.util.Optional;

/**
 * The server cluster as one node sees it, for the health checks and member lists of compatibility APIs.
 *
 * @param self the id of this node
 * @param leader the id of the leader; empty if this node knows none
 * @param revision the latest revision of this node
 */
public record ClusterView(String self, Optional<String> leader, List<Peer> members, long revision) {
    public ClusterView {
        members = List.copyOf(members);
    }

    /** A member of the cluster, with the {@code host:port} that the other members connect to. */
    public record Peer(String id, String address, boolean learner) {}

    /** Returns the view of a node with this status. */
    public static ClusterView of(ClusterStatus status) {
        LogStatus log = status.log();
        return new ClusterView(
                log.self().value(),
                log.leader().map(MemberId::value),
                status.members().stream()
                        .map(each -> new Peer(
                                each.id().value(),
                                each.peerAddress(),
                                log.membership().learners().contains(each.id())))
                        .toList(),
                status.revision());
    }
}

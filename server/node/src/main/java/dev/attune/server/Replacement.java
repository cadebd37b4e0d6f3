package dev.attune.server;

import dev.attune.api.cluster.MemberList;
import dev.attune.api.cluster.MemberReport;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Checks the member that {@code --replace} names. {@link VoterPromotion} carries the replacement out. */
final class Replacement {
    private final ClusterApi cluster;
    private final MemberId dead;
    private final MemberId self;

    Replacement(ClusterApi cluster, MemberId dead, MemberId self) {
        this.cluster = cluster;
        this.dead = dead;
        this.self = self;
    }

    /** Call this before the node joins, so that a mistyped name cannot remove a healthy member. */
    void check() throws IOException {
        if (dead.equals(self))
            throw refused(
                    "that is this node's own name. Give it a new one by --id; to bring a node back at its former address, leave --replace out");
        Map<String, MemberReport> members = new HashMap<>();
        for (MemberReport each :
                cluster.call("GET", "/members", Bytes.EMPTY, MemberList.class).members())
            members.put(each.info().id(), each);
        MemberReport member = members.get(dead.value());
        if (member != null && member.replica().version() != null)
            throw refused("it is running. Stop it first, or name the member that is gone; see attune cluster doctor");
        // The same command must start a node that has already replaced the member and then lost its disk.
        if (member == null && !members.containsKey(self.value()))
            throw refused("the cluster has no such member; see attune cluster members");
    }

    private AttuneException refused(String reason) {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, "--replace " + dead + ": " + reason);
    }
}

package dev.attune.server;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.cluster.AddMemberRequest;
import dev.attune.api.cluster.ClusterInfo;
import dev.attune.api.cluster.MemberInfo;
import dev.attune.consensus.MemberId;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Adds this node to a running cluster as a learner, once, before its first start. */
final class JoinCall {
    private JoinCall() {}

    /** @param witness whether this node will vote and store no data */
    static NodeOptions.Joining join(ClusterApi cluster, Member self, boolean witness) throws IOException {
        var body = new AddMemberRequest(self.id().value(), self.peerAddress(), self.apiAddress(), witness);
        try {
            return joining(cluster.call("POST", "/members", Json.write(body), ClusterInfo.class), false);
        } catch (AttuneException refused) {
            if (refused.code() != ErrorCode.ALREADY_EXISTS) throw refused;
            // A node with the name and address of a voter is that voter after a disk loss. Nothing is changed here: if
            // the voter is still running, this node fails to bind its port before it contacts the others.
            ClusterInfo status = cluster.call("GET", "");
            boolean same = ClusterApi.findMember(status, self.id())
                    .filter(known -> self.peerAddress().equals(known.peerAddress())
                            && known.kind().equals(witness ? "witness" : "voter"))
                    .isPresent();
            if (!same) throw refused;
            return joining(status, true);
        }
    }

    private static NodeOptions.Joining joining(ClusterInfo status, boolean returning) {
        return new NodeOptions.Joining(status.networkId(), members(status), returning);
    }

    private static List<Member> members(ClusterInfo answer) {
        List<Member> members = new ArrayList<>();
        for (MemberInfo each : answer.members()) {
            String peerAddress = orEmpty(each.peerAddress());
            if (peerAddress.isEmpty()) continue;
            members.add(new Member(new MemberId(each.id()), peerAddress, orEmpty(each.apiAddress())));
        }
        return members;
    }
}

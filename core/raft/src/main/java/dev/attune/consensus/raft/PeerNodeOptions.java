package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.attune.consensus.MemberId;
import dev.attune.transport.PeerTransport;

/**
 * The library's options, extended with our transport. The library passes this same object to the client that it creates
 * for a node, so the client finds its transport without static state.
 */
final class PeerNodeOptions extends NodeOptions {
    private final PeerTransport transport;
    private final Acknowledged acknowledged;

    PeerNodeOptions(PeerTransport transport, Acknowledged acknowledged) {
        this.transport = transport;
        this.acknowledged = acknowledged;
    }

    /** Called for each append whose entries a member has stored, after the library has dealt with it; must not block. */
    interface Acknowledged {
        void acknowledged(MemberId by, AppendEntriesRequest append);
    }

    PeerTransport transport() {
        return transport;
    }

    Acknowledged acknowledged() {
        return acknowledged;
    }
}

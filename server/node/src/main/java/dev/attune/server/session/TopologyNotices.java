package dev.attune.server.session;

import dev.attune.model.ErrorCode;
import dev.attune.model.session.NodeLoad;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.SessionProtocol;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tells one client which node would serve it better. The notices are failure frames that fail no call. Not thread-safe. */
final class TopologyNotices {
    private static final int WRITES_PER_HINT = 256;
    // After each report of a node without a leader, a fifth of its clients try another node, and move if that one is
    // current.
    private static final int URGENT_REPORTS_MAX = 40;
    private static final long NODES_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SessionServices.Topology topology;
    private final FrameOutbox outbox;
    private int writes;
    private int urgentReports;
    private long nodesDueNanos = System.nanoTime();
    private boolean reportedStale;

    TopologyNotices(SessionServices.Topology topology, FrameOutbox outbox) {
        this.topology = topology;
        this.outbox = outbox;
    }

    /** Counts a write. A client that writes often saves a network hop by connecting to the leader. */
    void countWrite() {
        if (++writes % WRITES_PER_HINT != 0) return;
        topology.otherLeader()
                .get()
                .ifPresent(address -> send(SessionProtocol.LEADER_HINT_ID, ErrorCode.NOT_LEADER, address, 0));
    }

    /** Sends the notices that are due. It needs no timer, because a client with a subscription sends a heartbeat every second. */
    void sendDue(boolean hasSubscription) {
        long leaderlessMillis = topology.leaderlessMillis().getAsLong();
        long staleMillis = Math.max(leaderlessMillis, topology.staleMillis().getAsLong());
        if (reportedStale != (staleMillis > 0))
            send(SessionProtocol.DATA_AGE_ID, ErrorCode.UNAVAILABLE, "", staleMillis);
        reportedStale = staleMillis > 0;
        if (!hasSubscription) return;
        List<NodeLoad> nodes = topology.nodes().get();
        long now = System.nanoTime();
        if (leaderlessMillis == 0) urgentReports = 0;
        boolean urgent = leaderlessMillis > 0 && urgentReports < URGENT_REPORTS_MAX;
        if (nodes.size() < 2 || (!urgent && now - nodesDueNanos < 0)) return;
        if (urgent) urgentReports++;
        nodesDueNanos = now + NODES_INTERVAL_NANOS;
        send(SessionProtocol.NODES_ID, ErrorCode.OVERLOADED, NodeLoad.format(nodes), 0);
    }

    private void send(long id, ErrorCode code, String message, long millis) {
        outbox.add(ServerFrameCodec.encode(new ServerFrame.Failure(id, code, message, millis)));
    }
}

package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.cluster.Member;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the other members while this one has no leader. Otherwise a removed member would wait forever without
 * explanation, and a member whose address changed would never be found.
 */
public final class LeaderSearch {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSearch.class);

    /** An election takes a few seconds at most. */
    private static final int GRACE_POLLS = 5;

    private final Supplier<LogStatus> status;
    private final PeerCalls peers;
    private final AddressTable addresses;
    private final Member self;
    private int pollsWithoutLeader;
    private boolean removed;
    private volatile boolean unknownToLeader;
    private String reason = "";
    private String logged = "";

    /** @param self this member with its advertised addresses */
    public LeaderSearch(Supplier<LogStatus> status, PeerCalls peers, AddressTable addresses, Member self) {
        this.status = status;
        this.peers = peers;
        this.addresses = addresses;
        this.self = self;
    }

    /**
     * Runs once a second.
     *
     * @param cutOff whether this is a read replica without contact; a Raft learner remembers its last leader even then
     */
    public synchronized void poll(boolean cutOff) {
        LogStatus now = status.get();
        boolean unknown = now.leader()
                .filter(leader -> addresses.addressOf(leader).isEmpty())
                .isPresent();
        if (unknown || pollsWithoutLeader >= GRACE_POLLS || now.role() == LogStatus.Role.REPAIRING) askForMembers();
        // A Raft learner holds no elections, so it does not notice that the leader has stopped contacting it.
        boolean learner = now.role() == LogStatus.Role.LEARNER;
        if (learner)
            now.leader()
                    .ifPresent(leader ->
                            peers.viewOf(leader, self.id()).thenAccept(view -> unknownToLeader = !view.takesPart()));
        if (now.leader().isPresent() && !cutOff && !(learner && unknownToLeader)) {
            pollsWithoutLeader = 0;
            removed = false;
            reason = "";
            return;
        }
        if (++pollsWithoutLeader < GRACE_POLLS) return;
        for (Member each : addresses.all()) {
            if (each.id().equals(self.id())) continue;
            peers.viewOf(each.id(), self.id()).whenComplete((view, failure) -> {
                // A member that does not respond, or has no leader either, proves nothing about this one.
                if (failure == null) view.leader().ifPresent(leader -> diagnose(view, leader));
            });
        }
    }

    /**
     * Fetches the other members' address lists. The leader may have joined while this member was down, and then appears
     * only in log entries that this member has yet to receive from it.
     */
    private void askForMembers() {
        for (Member each : addresses.all()) {
            if (each.id().equals(self.id())) continue;
            peers.members(each.id()).thenAccept(members -> members.forEach(addresses::learnIfUnknown));
        }
    }

    private synchronized void diagnose(PeerView view, MemberId leader) {
        // A follower may not know yet that this node has stepped down.
        if (pollsWithoutLeader < GRACE_POLLS || leader.equals(self.id())) return;
        if (!view.takesPart()) {
            // A Raft member leaves and joins again to recover. Unlike a removed member, it keeps its address meanwhile.
            if (status.get().role() == LogStatus.Role.REPAIRING
                    && !view.peerAddress().isEmpty()) return;
            removed = true;
            conclude(self.id()
                    + " was removed from the cluster. To use this machine again, join"
                    + " with a new name and an empty directory: attune server --id NAME --data-dir DIR --join "
                    + api(leader) + " --token-file FILE. In Kubernetes, delete the pod and its data claim instead.");
        } else if (!view.peerAddress().equals(self.peerAddress())) {
            conclude("the other members expect " + self.id() + " at " + view.peerAddress() + "; telling " + leader
                    + " that its address is " + self.peerAddress());
            Operation put = Operation.Put.of(Member.key(self.id()), self.value());
            // The next poll sees the result, or tries again.
            peers.write(leader, CommandCodec.encode(new Command.Mutate(null, put)));
        } else {
            conclude(
                    leader + " is the leader but cannot connect to " + self.id() + " at " + self.peerAddress()
                            + " (expected: an address of this node that the others can connect to, by --peer-listen or --peers; if it is right, check the network and whether this node is stalled)");
        }
    }

    private String api(MemberId leader) {
        return addresses.all().stream()
                .filter(each -> each.id().equals(leader) && !each.apiAddress().isEmpty())
                .map(Member::apiAddress)
                .findFirst()
                .orElse("HOST:PORT");
    }

    private void conclude(String text) {
        reason = text;
        if (logged.equals(text)) return;
        logged = text;
        LOG.warn("event=no-leader reason=\"{}\"", text);
    }

    /** Returns whether another node has reported that this node is not a member. */
    public synchronized boolean isRemoved() {
        return removed;
    }

    /** Returns why this member has no leader; empty while the reason is unknown. */
    public synchronized Optional<String> reason() {
        return reason.isEmpty() ? Optional.empty() : Optional.of(reason);
    }
}

package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.log.SyncTimer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link ReadinessRule} to a node whose state is old, because it has just started or is stalled. Hands over leadership if
 * the node steps aside or its disk refuses writes. It takes no lock of the state or the engine, because their holders may be waiting
 * for the disk.
 */
public final class StallMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);
    /** Writes wait during an attempt to hand over. */
    private static final int ROUNDS_BETWEEN_TRANSFERS = 10;

    private final ReplicatedLog log;
    private final LongSupplier revision;
    private final PeerCalls peers;
    private final NodeDisk disk;
    private final Executor background;
    private final LagTracker lag = new LagTracker();
    private final ReadinessRule afterStart = new ReadinessRule(true);
    private final ReadinessRule whileStalled = new ReadinessRule(false);
    // The last response of each other voter. They are queried only while there is a sign of trouble.
    private final Map<MemberId, MemberHealth> voters = new ConcurrentHashMap<>();
    private final Set<MemberId> unreachable = ConcurrentHashMap.newKeySet();
    private volatile boolean awaitsCatchUp = true;
    private volatile Optional<String> stall = Optional.empty();
    private CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
    private int roundsUntilTransfer;
    private long committedIndex;

    /** The data directory, its free space, and the fsyncs of its log. */
    public record NodeDisk(Path directory, DiskRoom room, SyncTimer syncs) {}

    public StallMonitor(ReplicatedLog log, LongSupplier revision, PeerCalls peers, NodeDisk disk, Executor background) {
        this.log = log;
        this.revision = revision;
        this.peers = peers;
        this.disk = disk;
        this.background = background;
    }

    /** Returns why this node is stalled, even if it keeps its clients. Thread-safe. */
    public Optional<String> findStall() {
        return stall;
    }

    /**
     * Returns whether a node that has not caught up since its start refuses clients. It would give them old values, and could not
     * announce them as voters. Once it has accepted clients, only a stall sends them away. Thread-safe.
     */
    public boolean awaitsCatchUp() {
        return awaitsCatchUp;
    }

    /**
     * Returns the stall for which this node must refuse clients now. Called once a second, by one thread.
     *
     * @param caughtUp whether the node has caught up since its start
     */
    public Optional<String> runRound(boolean caughtUp) {
        LogStatus status = log.status();
        boolean full = disk.room().low();
        OptionalLong sync = disk.syncs().pendingSinceNanos();
        voters.keySet().retainAll(status.membership().voters());
        unreachable.retainAll(status.membership().voters());
        // Catching up after a start is no stall, unless the disk prevents it or the node already has clients.
        long newest = caughtUp || full || !awaitsCatchUp
                ? voters.values().stream()
                        .mapToLong(MemberHealth::revision)
                        .max()
                        .orElse(0)
                : 0;
        Map<MemberId, MemberHealth> ready = new HashMap<>(voters);
        ready.keySet().retainAll(status.membership().keepers());
        ready.values().removeIf(each -> !each.upkeep().notReady().isEmpty());
        lag.observe(new LagTracker.Round(revision.getAsLong(), newest, sync, !ready.isEmpty()));
        report(full);

        // A node that hears from a leader has a majority, even if its own first connections timed out.
        int lost = status.leader().isPresent() ? 0 : unreachable.size();
        var others = ReadinessRule.Peers.of(
                !ready.isEmpty(), status.membership().voters().size(), lost);
        awaitsCatchUp = afterStart.observe(awaitsCatchUp && !caughtUp, others);
        boolean stepsAside = whileStalled.observe(lag.isWorseThanOthers(), others);

        if (roundsUntilTransfer > 0) roundsUntilTransfer--;
        // A stalled node cannot store its vote, so the others must be able to elect without it.
        boolean othersCanElect =
                2 * voters.size() > status.membership().voters().size();
        if (status.isLeader() && (full || (stepsAside && othersCanElect))) handOver(ready);

        boolean waiting = status.appliedIndex() < committedIndex || revision.getAsLong() < newest;
        committedIndex = status.committedIndex();
        if (full || waiting || !caughtUp || lag.isLate()) {
            queryVoters(status);
        } else {
            voters.clear();
            unreachable.clear();
        }
        return stepsAside ? stall : Optional.empty();
    }

    private void report(boolean full) {
        if (lag.isStalled() && stall.isEmpty()) {
            String reason = describe(full);
            LOG.warn("event=node-stalled reason=\"{}\"", reason);
            stall = Optional.of(reason);
        } else if (!lag.isStalled() && stall.isPresent()) {
            LOG.info("event=stall-ended");
            stall = Optional.empty();
        }
    }

    private String describe(boolean full) {
        String name = "the disk of " + disk.directory().toAbsolutePath();
        if (full) return name + " is almost full, so the node cannot apply writes";
        if (lag.hasSlowSyncs()) return name + " is stalled: its fsyncs take seconds or do not return";
        return "it stays seconds behind the other nodes; check its CPU, its network and " + name;
    }

    private void queryVoters(LogStatus status) {
        for (MemberId voter : status.membership().voters()) {
            if (voter.equals(status.self())) continue;
            peers.health(voter).whenComplete((health, failure) -> {
                if (failure == null) {
                    voters.put(voter, health);
                    unreachable.remove(voter);
                } else {
                    voters.remove(voter);
                    unreachable.add(voter);
                }
            });
        }
    }

    private void handOver(Map<MemberId, MemberHealth> ready) {
        if (roundsUntilTransfer > 0 || !transfer.isDone()) return;
        ready.entrySet().stream()
                .filter(each -> !each.getValue().upkeep().diskFull())
                .max(Comparator.comparingLong(each -> each.getValue().appliedIndex()))
                .map(Map.Entry::getKey)
                .ifPresent(successor -> {
                    roundsUntilTransfer = ROUNDS_BETWEEN_TRANSFERS;
                    transfer = CompletableFuture.completedFuture(successor)
                            .thenComposeAsync(log::transferLeadership, background);
                });
    }
}

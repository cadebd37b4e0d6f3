package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.services.cluster.MemberHealth;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.log.SyncTimer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link StallRule} to this node, and hands over leadership if it steps aside or its disk refuses writes. It takes no lock
 * of the state or the engine, because their holders may be waiting for the disk.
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
    private final StallRule rule = new StallRule();
    // The last response of each other voter. They are queried only while there is a sign of trouble.
    private final Map<MemberId, MemberHealth> voters = new ConcurrentHashMap<>();
    private volatile Optional<String> stall = Optional.empty();
    private CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
    private int roundsUntilTransfer;
    private long appliedIndex;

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

    /** Returns why this node must refuse clients now; empty if it need not. Called once a second, by one thread. */
    public Optional<String> runRound() {
        LogStatus status = log.status();
        boolean full = disk.room().low();
        OptionalLong sync = disk.syncs().pendingSinceNanos();
        voters.keySet().retainAll(status.membership().voters());
        long own = revision.getAsLong();
        boolean behind = voters.values().stream().anyMatch(each -> each.revision() > own);
        Map<MemberId, MemberHealth> ready = new HashMap<>(voters);
        ready.keySet().retainAll(status.membership().keepers());
        ready.values().removeIf(each -> !each.upkeep().notReady().isEmpty());
        rule.observe(new StallRule.Round(status.appliedIndex(), sync, behind, !ready.isEmpty()));
        report(full, sync.isPresent());

        if (roundsUntilTransfer > 0) roundsUntilTransfer--;
        // A stalled node cannot store its vote, so the others must be able to elect without it.
        boolean othersCanElect =
                2 * voters.size() > status.membership().voters().size();
        if (status.isLeader() && (full || (rule.stepsAside() && othersCanElect))) handOver(ready);

        boolean waiting = status.appliedIndex() == appliedIndex && status.committedIndex() > appliedIndex;
        appliedIndex = status.appliedIndex();
        if (full || waiting || rule.isStuck() || rule.isStalled()) queryVoters(status);
        else voters.clear();
        return rule.stepsAside() ? stall : Optional.empty();
    }

    private void report(boolean full, boolean syncing) {
        if (rule.isStalled() && stall.isEmpty()) {
            String reason = describe(full, syncing);
            LOG.warn("event=node-stalled reason=\"{}\"", reason);
            stall = Optional.of(reason);
        } else if (!rule.isStalled() && stall.isPresent()) {
            LOG.info("event=stall-ended");
            stall = Optional.empty();
        }
    }

    private String describe(boolean full, boolean syncing) {
        String name = "the disk of " + disk.directory().toAbsolutePath();
        if (full) return name + " is almost full, so the node cannot apply writes";
        if (syncing) return name + " is stalled: an fsync has taken over " + StallRule.STALL_ROUNDS + " s";
        return "it has applied no committed write for " + StallRule.STALL_ROUNDS + " s; check " + name;
    }

    private void queryVoters(LogStatus status) {
        for (MemberId voter : status.membership().voters()) {
            if (voter.equals(status.self())) continue;
            peers.health(voter).whenComplete((health, failure) -> {
                if (failure == null) voters.put(voter, health);
                else voters.remove(voter);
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

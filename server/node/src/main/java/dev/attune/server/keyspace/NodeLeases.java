package dev.attune.server.keyspace;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.server.membership.PeerCalls;
import dev.attune.server.state.StateHost;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import dev.attune.store.LeaseClock;
import dev.attune.store.ResultCodec;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks leases on any node. The leader's clock serves requests after a quorum has confirmed its leadership, and
 * expires leases through the log.
 *
 * <p>Without that confirmation, a former leader could acknowledge a renewal of which the new one knows nothing.
 */
public final class NodeLeases implements LeaseTracker {
    private static final long TICK_MILLIS = 100;

    private final StateHost host;
    private final ReplicatedLog log;
    private final PeerCalls peers;
    private final LeaseClock clock;
    private final SharedBarrier barrier;

    public NodeLeases(StateHost host, ReplicatedLog log, PeerCalls peers, LeaseClock clock, Executor readers) {
        this.host = host;
        this.log = log;
        this.peers = peers;
        this.clock = clock;
        this.barrier = new SharedBarrier(log::readBarrier, readers, SharedBarrier.TIMEOUT_MILLIS);
    }

    public void start(ScheduledExecutorService timer) {
        timer.scheduleWithFixedDelay(this::expire, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<Long> keepAlive(long leaseId) {
        return atLeader(() -> keepAliveHere(leaseId), leader -> peers.keepAlive(leader, leaseId));
    }

    /** Renews a lease on this member, which must be the leader. */
    public CompletableFuture<Long> keepAliveHere(long leaseId) {
        return confirmed().thenApply(done -> clock.keepAlive(leaseId));
    }

    /** Returns the remaining TTL of a lease on this member, which must be the leader. */
    public CompletableFuture<Long> remainingHere(long leaseId) {
        return confirmed().thenApply(done -> clock.remainingMillis(leaseId));
    }

    /**
     * Completes when the lease clock is authoritative: its claim is in the log, and no other member was the leader when
     * the call began.
     */
    private CompletableFuture<Void> confirmed() {
        return claim().thenCompose(done -> barrier.pass());
    }

    private CompletableFuture<Void> claim() {
        OptionalLong term = clock.unclaimed();
        if (term.isEmpty()) return CompletableFuture.completedFuture(null);
        return log.propose(CommandCodec.encode(new Command.KeepLeases(term.getAsLong())))
                .thenAccept(result -> {
                    if (ResultCodec.decode(result).error() == null) clock.claimed(term.getAsLong());
                });
    }

    @Override
    public CompletableFuture<Lease> lease(long leaseId) {
        return atLeader(() -> remainingHere(leaseId), leader -> peers.remaining(leader, leaseId))
                .thenApply(remaining -> host.inspect(store -> store.lease(leaseId)
                        .map(lease -> new Lease(leaseId, lease.ttlMillis(), remaining))
                        .orElseThrow(() ->
                                new AttuneException(ErrorCode.LEASE_NOT_FOUND, "lease " + leaseId + " not found"))));
    }

    @Override
    public void readKeys(long leaseId, Consumer<Collection<Bytes>> reader) {
        host.inspect(store -> {
            reader.accept(store.leaseKeys(leaseId));
            return true;
        });
    }

    @Override
    public CompletableFuture<List<Long>> leases() {
        return CompletableFuture.completedFuture(host.inspect(
                store -> store.leases().stream().map(dev.attune.store.Lease::id).toList()));
    }

    private CompletableFuture<Long> atLeader(
            Supplier<CompletableFuture<Long>> here, Function<MemberId, CompletableFuture<Long>> there) {
        if (host.leading()) return here.get();
        return log.status()
                .leader()
                .filter(leader -> !leader.equals(log.status().self()))
                .map(there)
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new AttuneException(ErrorCode.UNAVAILABLE, "No leader is known.")));
    }

    private void expire() {
        // A failed claim is retried at the next tick.
        claim();
        for (Command.ExpireLease over : clock.expired()) {
            log.propose(CommandCodec.encode(over)).whenComplete((done, failure) -> {
                // Expiry is idempotent, so every failure is retried while this member is the leader.
                if (failure != null) clock.again(over.id());
                else clock.ended(over.id());
            });
        }
    }
}

package dev.attune.services.instances;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.Command;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the lease that marks this node as a source of instances, and carries out the writes of an {@link InstanceWriteQueue}. Thread-safe. */
public final class InstanceAnnouncer {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceAnnouncer.class);
    private static final long LEASE_MILLIS = 15_000;
    private static final long RENEW_MILLIS = 4_000;

    private final Instances instances;
    private final Keyspace keyspace;
    private final KeyspaceClient store;
    private final LeaseTracker leases;
    private final boolean replica;
    private final LongSupplier monotonicMillis;
    private final InstanceWriteQueue queue;
    private final SecureRandom random = new SecureRandom();
    private volatile boolean stopped;
    private volatile long leaseId;
    // Used only by the thread that ticks.
    private boolean inherited;
    private long renewedMillis;

    /** @param replica whether to hold the lease even without instances, because instances can connect while the node is cut off */
    public InstanceAnnouncer(
            Instances instances,
            Function<InstanceScope, VoterPresence> voters,
            Keyspace keyspace,
            LeaseTracker leases,
            boolean replica,
            LongSupplier monotonicMillis) {
        this.instances = instances;
        this.keyspace = keyspace;
        this.store = new KeyspaceClient(keyspace);
        this.leases = leases;
        this.replica = replica;
        this.monotonicMillis = monotonicMillis;
        this.queue = new InstanceWriteQueue(instances, voters, monotonicMillis);
        instances.addListener(queue);
    }

    /** Renews the lease and writes what is due. One thread calls it a few times a second. Blocks, and never fails. */
    public void tick() {
        try {
            if (!inherited) inherit();
            while (!stopped && (replica || instances.connected() > 0 || !queue.isEmpty())) {
                holdLease();
                List<Operation> writes = queue.takeDue(leaseId);
                if (writes.isEmpty()) return;
                write(writes);
                queue.confirm();
            }
        } catch (RuntimeException e) {
            // The outcome is unknown, so everything is written again under a new lease.
            leaseId = 0;
            queue.forgetWrites();
            LOG.debug("event=instances-not-written", e);
        }
    }

    private void inherit() {
        for (KeyValue each : store.range(InstanceSummary.ALL, ReadLevel.LINEARIZABLE))
            if (InstanceSummary.parseNode(each.key()).equals(instances.node()))
                queue.inherit(InstanceScope.parse(each.key()), InstanceSummary.decode(each.value()));
        inherited = true;
    }

    private long createLeaseId() {
        return random.nextLong() >>> 1 | 1;
    }

    private void holdLease() {
        long sinceRenewal = monotonicMillis.getAsLong() - renewedMillis;
        if (leaseId != 0 && sinceRenewal < RENEW_MILLIS) return;
        renewedMillis += sinceRenewal;
        if (leaseId != 0 && sinceRenewal < LEASE_MILLIS) {
            Futures.await(leases.keepAlive(leaseId));
            return;
        }
        long id = createLeaseId();
        KeyspaceClient.requireDone(Futures.await(keyspace.write(new Command.GrantLease(id, LEASE_MILLIS))));
        write(List.of(Operation.Put.of(InstanceSummary.nodeKey(instances.node()), Bytes.EMPTY)
                .withLease(id)));
        leaseId = id;
        instances.replay();
    }

    private void write(List<Operation> writes) {
        store.runWithoutListLimit(new Operation.Txn(List.of(), writes, List.of()));
    }

    /** Stops writing. The summaries stay, so that the next process of this node expects the instances back. */
    public void stop() {
        stopped = true;
    }

    /** Withdraws the summaries and revokes the lease, after a stopping node has closed all connections. */
    public CompletableFuture<Void> withdraw() {
        long id = leaseId;
        if (id == 0) return completedFuture(null);
        long moving = createLeaseId();
        return keyspace.write(new Command.GrantLease(moving, FleetRules.RECONNECTION_MILLIS))
                .thenCompose(granted -> CompletableFuture.allOf(queue.withdrawSummaries(moving).stream()
                        .map(store.async()::run)
                        .toArray(CompletableFuture[]::new)))
                .thenCompose(deleted -> keyspace.write(new Command.RevokeLease(id)))
                .thenAccept(KeyspaceClient::requireDone);
    }
}

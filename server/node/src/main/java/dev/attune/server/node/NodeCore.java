package dev.attune.server.node;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.metrics.Histogram;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.server.keyspace.NodeLeases;
import dev.attune.server.keyspace.ReplicatedKeyspace;
import dev.attune.server.keyspace.RevisionWaiters;
import dev.attune.server.membership.AddressTable;
import dev.attune.server.membership.HashCheck;
import dev.attune.server.membership.LeaderLog;
import dev.attune.server.membership.LeaderSearch;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.membership.LeaderlessMonitor;
import dev.attune.server.membership.NodeLoadCache;
import dev.attune.server.membership.PeerCalls;
import dev.attune.server.membership.PeerView;
import dev.attune.server.membership.ReplicatedCluster;
import dev.attune.server.membership.StallMonitor;
import dev.attune.server.session.SessionServices;
import dev.attune.server.state.DiskReclaim;
import dev.attune.server.state.FullDiskMonitor;
import dev.attune.server.state.HashTrail;
import dev.attune.server.state.NodeThreads;
import dev.attune.server.state.Quarantine;
import dev.attune.server.state.ReplicaMonitor;
import dev.attune.server.state.SpaceRule;
import dev.attune.server.state.StateHost;
import dev.attune.server.state.WatchLoop;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.store.LeaseClock;
import dev.attune.store.Store;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchSpec;
import dev.attune.transport.PeerTransport;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The replicated part of a node, without its listeners. Every protocol is a layer on top of it. */
public final class NodeCore implements AutoCloseable {
    private static final long HASH_CHECK_SECONDS = 15;
    private static final Duration RECENT = Duration.ofMinutes(5);
    private static final String REPLICA_CATCHING_UP = "the read replica is catching up";

    private final StateHost host;
    private final ReplicatedLog log;
    private final NodeThreads threads;
    private final PeerTransport transport;

    private final WatchLoop watches;
    private final ReplicatedKeyspace keyspace;
    private final NodeLeases leases;
    private final ReplicatedCluster cluster;
    private final Quarantine quarantine;
    private final ReplicaMonitor replica;
    private final StallMonitor stalls;
    private final LeaderlessMonitor leaderless;
    private final NodeLoadCache loads;
    private final MemberId self;
    private final PeerCalls peers;
    private final AddressTable addresses;
    private final File disk;
    private final DiskRoom room;
    private volatile boolean caughtUp;
    private volatile Optional<LeaderSearch> search = Optional.empty();
    private volatile Supplier<Optional<String>> clientRefusal = Optional::empty;
    private volatile IntSupplier instances = () -> 0;
    private volatile Supplier<MemberHealth.Upkeep> upkeep = () -> MemberHealth.Upkeep.UNKNOWN;

    /** Starts the engine over the state machine; called once. */
    @FunctionalInterface
    public interface LogStarter {
        ReplicatedLog start(StateMachine machine) throws IOException;
    }

    /**
     * The dependencies of a {@link NodeCore}.
     *
     * @param networkId the id that members compare when they connect
     * @param onFatal called if this member cannot continue; the process should exit
     */
    public record Parts(
            MemberId self,
            boolean replica,
            String networkId,
            Store store,
            StallMonitor.NodeDisk disk,
            PeerTransport transport,
            AddressTable addresses,
            LogStarter log,
            Consumer<Throwable> onFatal) {}

    private NodeCore(Parts parts) throws IOException {
        self = parts.self();
        disk = parts.disk().directory().toFile();
        room = parts.disk().room();
        host = new StateHost(parts.store());
        threads = new NodeThreads(self.value());
        transport = parts.transport();

        watches = new WatchLoop(host, self.value(), parts.onFatal());
        RevisionWaiters waiters = new RevisionWaiters();
        LeaseClock clock = new LeaseClock(System::nanoTime, () -> host.inspect(Store::leases));
        learnMembers(parts.addresses());
        host.listen(new StateHost.Listener() {
            @Override
            public void applied(long revision, boolean leasesChanged) {
                if (leasesChanged) clock.leasesChanged();
                waiters.reached(revision);
                watches.applied();
            }

            @Override
            public void leaseRevoked(long id) {
                clock.revoked(id);
            }

            @Override
            public void restored(long revision) {
                learnMembers(parts.addresses());
                clock.leasesChanged();
                waiters.reached(revision);
                watches.signal();
            }

            @Override
            public void leadershipChanged(boolean leading, long term) {
                clock.leadershipChanged(leading, term);
            }
        });
        peers = new PeerCalls(parts.transport());
        addresses = parts.addresses();
        log = parts.log().start(host);
        replica = new ReplicaMonitor(
                parts.replica(),
                log,
                transport.foreignNodes()::isReplaced,
                System::nanoTime,
                parts.disk().directory());
        quarantine = new Quarantine(replica);
        keyspace = new ReplicatedKeyspace(
                host,
                log,
                peers,
                watches,
                waiters,
                threads,
                new ReplicatedKeyspace.WriteRules(
                        quarantine, new SpaceRule(host, room, SpaceRule.indexBytesMax()), replica));
        leases = new NodeLeases(host, log, peers, clock, threads.readers());
        LocalCallHandler answers = new LocalCallHandler(leases, parts.addresses());
        cluster = new ReplicatedCluster(host, log, peers, keyspace, answers, this::findAlarm, parts.networkId());
        loads = new NodeLoadCache(cluster, threads.background());
        stalls = new StallMonitor(log, host::revision, peers, parts.disk(), threads.background());
        leaderless = new LeaderlessMonitor(log::status, peers, addresses, threads.background());
        peers.serve(answers, threads.readers());
        startBackgroundWork(parts);
    }

    private void startBackgroundWork(Parts parts) {

        if (parts.replica())
            threads.timer()
                    .scheduleWithFixedDelay(replica::probe, 0, ReplicaMonitor.PROBE_MILLIS, TimeUnit.MILLISECONDS);
        watches.start();
        leases.start(threads.timer());
        followMembers(parts.addresses());
        HashCheck check = new HashCheck(host, log, peers, quarantine);
        LeaderTasks.onEveryNode(threads).every(HASH_CHECK_SECONDS, "hash-check", check::run);
        LeaderLog leaders = new LeaderLog();
        threads.timer().scheduleWithFixedDelay(() -> leaders.observe(log.status()), 1, 1, TimeUnit.SECONDS);
        FullDiskMonitor disk = new FullDiskMonitor(room);
        threads.timer().scheduleWithFixedDelay(disk::poll, 1, FullDiskMonitor.EVERY_SECONDS, TimeUnit.SECONDS);
        DiskReclaim space = new DiskReclaim(host, log, room);
        threads.timer()
                .scheduleWithFixedDelay(
                        space::poll, DiskReclaim.EVERY_SECONDS, DiskReclaim.EVERY_SECONDS, TimeUnit.SECONDS);
    }

    /** Starts the core. Throws if the consensus engine cannot start. */
    public static NodeCore start(Parts parts) throws IOException {
        return new NodeCore(parts);
    }

    /** Starts the {@link LeaderSearch}. Call this once, when this member's addresses are known. */
    void seekLeader(Member found) {
        LeaderSearch seeking = new LeaderSearch(log::status, peers, addresses, found);
        search = Optional.of(seeking);
        threads.timer().scheduleWithFixedDelay(() -> seeking.poll(replica.staleMillis() > 0), 1, 1, TimeUnit.SECONDS);
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    public LeaseTracker leases() {
        return leases;
    }

    public ClusterOperations cluster() {
        return cluster;
    }

    public ReplicaMonitor replica() {
        return replica;
    }

    public NodeLoadCache loads() {
        return loads;
    }

    LeaderlessMonitor leaderless() {
        return leaderless;
    }

    ReplicatedLog log() {
        return log;
    }

    StallMonitor stalls() {
        return stalls;
    }

    private Optional<String> findAlarm() {
        return quarantine.reason().or(replica::describeStaleness);
    }

    /** Returns why the node cannot serve current data. A read replica that is cut off is ready, but not current. */
    Optional<String> notCurrent() {
        return notReady().or(replica::describeStaleness);
    }

    /** Returns a reason until a joining read replica has stored its placement. Other members take it for a future voter until then. */
    Optional<String> findUnfinishedJoin() {
        if (!replica.isReplica() || log.status().role() != LogStatus.Role.LEARNER) return Optional.empty();
        boolean stored = inspect(read -> read.apply(KeyRange.key(Member.key(self)))).stream()
                .anyMatch(own -> Member.of(own.key(), own.value()).placement().replica());
        return stored ? Optional.empty() : Optional.of(REPLICA_CATCHING_UP);
    }

    /** This member's view of the log. */
    public LogStatus status() {
        return log.status();
    }

    /** Returns the cluster id; empty before the cluster is initialized. */
    public String clusterId() {
        return ReplicatedCluster.clusterId(host);
    }

    /** Returns the data format in this member's state. */
    int readFormat() {
        return inspect(DataFormat::read);
    }

    /** Runs a query on this member's state, whether or not it has caught up. */
    <T> T inspect(Function<Function<KeyRange, List<KeyValue>>, T> query) {
        return host.inspect(store -> query.apply(range ->
                ((OperationResult.Range) KeyspaceClient.present(store.read(Operation.Range.of(range)))).keyValues()));
    }

    /** This member's newest revision. */
    public long revision() {
        return host.revision();
    }

    /** The oldest revision that this member can read. */
    public long compactedRevision() {
        return host.inspect(Store::compactedRevision);
    }

    /** Returns why the node is not ready; empty if it is. */
    public Optional<String> notReady() {
        // A stall comes first, because it causes other problems, and looking for them reads the state.
        return stalls.findStall()
                .flatMap(stall -> findClientRefusal())
                .or(this::findReplicationProblem)
                .or(this::findClientRefusal);
    }

    /** Returns why the node refuses sessions and subscriptions; empty while it accepts them. */
    Optional<String> findClientRefusal() {
        return clientRefusal.get();
    }

    void setClientRefusal(Supplier<Optional<String>> source) {
        clientRefusal = source;
    }

    /** Returns the message for a node that another node reports as removed, or whose cluster was replaced. */
    Optional<String> findRemoval() {
        return replica.findReplacement()
                .or(() -> search.filter(LeaderSearch::isRemoved).flatMap(LeaderSearch::reason));
    }

    boolean isDiskFull() {
        return room.low();
    }

    private Optional<String> findReplicationProblem() {
        if (quarantine.reason().isPresent()) return quarantine.reason();
        LogStatus status = log.status();
        if (status.role() == LogStatus.Role.REPAIRING) return Optional.of(MemberHealth.Upkeep.REPAIRING);
        boolean removed = search.filter(LeaderSearch::isRemoved).isPresent();
        if (replica.isReplica() && status.role() == LogStatus.Role.LEARNER && !removed) {
            // A node writes its placement only after it has caught up.
            boolean caughtUpBefore = addresses
                    .find(self)
                    .filter(own -> own.placement().replica())
                    .isPresent();
            if (replica.isReady(caughtUpBefore && status.leader().isEmpty())) return Optional.empty();
            if (status.leader().isPresent()) return Optional.of(REPLICA_CATCHING_UP);
        }
        if (status.leader().isEmpty() || removed)
            return Optional.of("no leader"
                    + search.flatMap(LeaderSearch::reason)
                            .map(why -> ": " + why)
                            .orElse(""));
        if (clusterId().isEmpty()) return Optional.of("the cluster is not initialised yet");
        return caughtUp ? Optional.empty() : Optional.of(MemberHealth.Upkeep.CATCHING_UP);
    }

    /** Waits until this node has applied all writes that were committed before the call. A voter is not ready until that has happened once. */
    void catchUp() {
        new KeyspaceClient(keyspace).readRevision(ReadLevel.LINEARIZABLE);
        caughtUp = true;
    }

    boolean hasCaughtUp() {
        return caughtUp;
    }

    SessionServices.Topology topology() {
        return new SessionServices.Topology(
                this::otherLeader, loads::get, replica::staleMillis, leaderless::staleMillis);
    }

    /** Returns the leader's API address, if the leader is another node. */
    private Optional<String> otherLeader() {
        if (host.leading()) return Optional.empty();
        return log.status()
                .leader()
                .filter(leader -> !leader.equals(self))
                .flatMap(addresses::find)
                .map(Member::apiAddress);
    }

    public StateHost host() {
        return host;
    }

    /** Sets the source of the number of connected instances. */
    void setInstanceCounter(IntSupplier counter) {
        instances = counter;
    }

    /** Sets the source of this node's maintenance status. */
    void setUpkeepSource(Supplier<MemberHealth.Upkeep> source) {
        upkeep = source;
    }

    MemberHealth.Upkeep upkeep() {
        return upkeep.get();
    }

    MemberHealth.Memory measureMemory() {
        List<String> full = host.memory().pools().stream()
                .filter(share -> share.refusedWithin(RECENT))
                .map(MemoryPool::name)
                .toList();
        return new MemberHealth.Memory((int) (100 * host.indexBytes() / SpaceRule.indexBytesMax()), full);
    }

    PeerTransport.QueueUsage measurePeerQueues() {
        return transport.measureQueues();
    }

    NodeThreads threads() {
        return threads;
    }

    int writesInFlight() {
        return keyspace.inFlight();
    }

    long writesRefused() {
        return keyspace.refused();
    }

    Histogram writeTimes() {
        return keyspace.writeTimes();
    }

    int watchersBehind() {
        return watches.behindCount();
    }

    int watcherCount() {
        return watches.watcherCount();
    }

    private void learnMembers(AddressTable addresses) {
        Operation all = Operation.Range.of(KeyRange.prefix(Member.folder()));
        OperationResult.Range found =
                (OperationResult.Range) Objects.requireNonNull(host.read(all).result());
        found.keyValues().forEach(kv -> addresses.learn(Member.of(kv.key(), kv.value())));
    }

    private void followMembers(AddressTable addresses) {
        WatchSpec spec = WatchSpec.of(KeyRange.prefix(Member.folder()), 0);
        watches.open(spec, message -> {
            if (message instanceof WatchEvents events)
                events.events().forEach(event -> {
                    if (event.isDelete())
                        addresses.forget(Member.idOfKey(event.keyValue().key()));
                    else
                        addresses.learn(Member.of(
                                event.keyValue().key(), event.keyValue().value()));
                });
            return true;
        });
    }

    /** Transfers leadership if this member is the leader and another voter exists. Completes after the attempt. */
    CompletableFuture<Void> stepDown() {
        LogStatus now = log.status();
        if (!now.isLeader()) return CompletableFuture.completedFuture(null);
        return now.membership().keepers().stream()
                .filter(each -> !each.equals(self))
                .findFirst()
                .map(to -> log.transferLeadership(to).exceptionally(refused -> null))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /**
     * Stops the log and closes the state. Changes that were not flushed are replayed from the log at the next start.
     */
    @Override
    public void close() {
        // Watchers use these threads, so the watch loop must stop first.
        watches.close();
        threads.close();

        log.close();
        host.close();
    }

    private final class LocalCallHandler implements PeerCalls.PeerCallHandler {
        private final NodeLeases leases;
        private final AddressTable addresses;

        private LocalCallHandler(NodeLeases leases, AddressTable addresses) {
            this.leases = leases;
            this.addresses = addresses;
        }

        @Override
        public CompletableFuture<byte[]> propose(byte[] command) {
            return keyspace.proposeHere(command);
        }

        @Override
        public CompletableFuture<Long> keepAlive(long leaseId) {
            return leases.keepAliveHere(leaseId);
        }

        @Override
        public CompletableFuture<Long> remaining(long leaseId) {
            return leases.remainingHere(leaseId);
        }

        @Override
        public CompletableFuture<Void> change(MembershipChange change) {
            return log.changeMembership(change);
        }

        @Override
        public CompletableFuture<Void> transfer(MemberId to) {
            return log.transferLeadership(to);
        }

        @Override
        public List<HashTrail.Mark> marks() {
            return host.marks();
        }

        @Override
        public List<Member> members() {
            return addresses.all();
        }

        @Override
        public PeerView viewOf(MemberId of) {
            LogStatus now = log.status();
            String address = addresses.all().stream()
                    .filter(each -> each.id().equals(of))
                    .map(Member::peerAddress)
                    .findFirst()
                    .orElse("");
            return new PeerView(now.membership().contains(of), now.leader(), address);
        }

        @Override
        public MemberHealth health() {
            return new MemberHealth(
                    log.status().appliedIndex(),
                    host.revision(),
                    host.stateHash().toString(),
                    disk.getUsableSpace(),
                    disk.getTotalSpace(),
                    AttuneNode.VERSION,
                    instances.getAsInt(),
                    upkeep(),
                    DataFormat.CURRENT);
        }
    }
}

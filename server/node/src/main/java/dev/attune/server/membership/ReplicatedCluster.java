package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.server.state.StateHost;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.cluster.DrainService;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.concurrent.BlockingCalls;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.storage.snapshot.CheckedSnapshotWriter;
import dev.attune.storage.snapshot.SnapshotHeader;
import dev.attune.store.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The cluster's operations: addresses go into the store before the log's membership changes, so that every member can connect. */
public final class ReplicatedCluster implements ClusterOperations {
    private final StateHost host;
    private final ReplicatedLog log;
    private final PeerCalls peers;
    private final Keyspace keyspace;
    private final PeerCalls.PeerCallHandler own;
    private final Supplier<Optional<String>> alarm;
    private final String networkId;

    public ReplicatedCluster(
            StateHost host,
            ReplicatedLog log,
            PeerCalls peers,
            Keyspace keyspace,
            PeerCalls.PeerCallHandler own,
            Supplier<Optional<String>> alarm,
            String networkId) {
        this.host = host;
        this.log = log;
        this.peers = peers;
        this.keyspace = keyspace;
        this.own = own;
        this.alarm = alarm;
        this.networkId = networkId;
    }

    @Override
    public ClusterStatus status() {
        return new ClusterStatus(
                clusterId(host),
                networkId,
                log.status(),
                host.revision(),
                host.stateHash().toString(),
                own.members(),
                readDrained(),
                alarm.get().map(List::of).orElse(List.of()));
    }

    private Set<MemberId> readDrained() {
        OperationResult.Range found = (OperationResult.Range)
                Objects.requireNonNull(host.read(Operation.Range.of(KeyRange.prefix(DrainService.FOLDER)))
                        .result());
        return found.keyValues().stream()
                .map(each -> DrainService.parseKey(each.key()))
                .collect(Collectors.toSet());
    }

    @Override
    public Map<MemberId, MemberHealth> health() {
        LogStatus now = log.status();
        Map<MemberId, MemberHealth> answers = new HashMap<>(Map.of(now.self(), own.health()));
        Set<MemberId> others = new TreeSet<>(now.membership().voters());
        others.addAll(now.membership().learners());
        others.remove(now.self());
        answers.putAll(BlockingCalls.gather(others, peers::health));
        return answers;
    }

    /** Returns the cluster id; empty before the cluster is initialized. */
    public static String clusterId(StateHost host) {
        OperationResult.Range found = (OperationResult.Range)
                Objects.requireNonNull(host.read(Operation.Range.of(KeyRange.key(ClusterBootstrap.CLUSTER_ID)))
                        .result());
        return found.keyValues().isEmpty()
                ? ""
                : found.keyValues().get(0).value().toUtf8();
    }

    @Override
    public void addLearner(Member member) {
        add(member, new MembershipChange.AddLearner(member.id()));
    }

    @Override
    public void addWitness(Member member) {
        add(member, new MembershipChange.AddWitness(member.id()));
    }

    /**
     * Adds a member. Adding a learner again with the same address succeeds, because the first response may have been
     * lost. Any other existing member is refused, so that its address cannot change.
     */
    private void add(Member member, MembershipChange addition) {
        String address = new KeyspaceClient(keyspace)
                .one(Member.key(member.id()), ReadLevel.LINEARIZABLE)
                .map(each -> Member.of(each.key(), each.value()).peerAddress())
                .orElse("");
        Membership now = log.status().membership();
        if (!now.contains(member.id())) {
            Futures.await(keyspace.write(
                    new Command.Mutate(null, Operation.Put.of(Member.key(member.id()), member.value()))));
            change(addition);
            return;
        }
        boolean sameKind = now.witnesses().contains(member.id()) == addition instanceof MembershipChange.AddWitness;
        if (now.learners().contains(member.id()) && sameKind && address.equals(member.peerAddress())) return;
        throw new AttuneException(
                ErrorCode.ALREADY_EXISTS,
                "Member " + member.id() + " takes part already" + (address.isEmpty() ? "" : ", at " + address)
                        + ". Give the new node a name that was never used, by --id; or take the old one out first:"
                        + " attune cluster remove " + member.id());
    }

    @Override
    public void promote(MemberId member) {
        if (own.members().stream()
                .anyMatch(
                        known -> known.id().equals(member) && known.placement().replica()))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    member + " is a read replica. To promote it, first restart it without --replica.");
        change(new MembershipChange.Promote(member));
    }

    @Override
    public void remove(MemberId member) {
        List<Operation> deletions = List.of(Operation.Delete.of(Member.key(member)), DrainService.clearMark(member));
        change(new MembershipChange.Remove(member));
        new KeyspaceClient(keyspace).runWithoutListLimit(new Operation.Txn(List.of(), deletions, List.of()));
    }

    @Override
    public void transferLeadership(MemberId to) {
        atLeader(() -> log.transferLeadership(to), leader -> peers.transfer(leader, to));
    }

    @Override
    public void writeBackup(OutputStream out) throws IOException {
        writeBackup(host, log.status().term(), out);
    }

    /** Writes a state in the format of a backup. A cluster that is restored from it starts at {@code term}. */
    public static void writeBackup(StateHost host, long term, OutputStream out) throws IOException {
        try (StateMachine.Frozen frozen = host.freeze()) {
            CheckedSnapshotWriter writer =
                    new CheckedSnapshotWriter(out, new SnapshotHeader(clusterId(host), frozen.index(), term));
            frozen.writeTo(writer);
            writer.finish();
        }
    }

    private void change(MembershipChange change) {
        atLeader(() -> log.changeMembership(change), leader -> peers.change(leader, change));
    }

    private void atLeader(Supplier<CompletableFuture<Void>> here, Function<MemberId, CompletableFuture<Void>> there) {
        LogStatus status = log.status();
        Futures.await(
                status.isLeader()
                        ? here.get()
                        : there.apply(status.leader()
                                .filter(each -> !each.equals(status.self()))
                                .orElseThrow(() -> new AttuneException(ErrorCode.UNAVAILABLE, "No leader is known."))));
    }
}

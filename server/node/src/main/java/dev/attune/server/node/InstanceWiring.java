package dev.attune.server.node;

import dev.attune.config.instance.InstanceScope;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.server.membership.AddressTable;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.membership.RosterCache;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.crashes.CrashDetector;
import dev.attune.services.delivery.crashes.LostConnections;
import dev.attune.services.delivery.crashes.RecentDepartures;
import dev.attune.services.delivery.votes.LocalVoters;
import dev.attune.services.delivery.votes.VotePeers;
import dev.attune.services.delivery.votes.VoterCensus;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.InstanceAnnouncer;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstancePeers;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.VoterPresence;
import dev.attune.transport.PeerTransport;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects this node's instances to the log and to the queries of the other nodes. */
final class InstanceWiring implements InstancePeers, VotePeers, VoterCensus.Members {
    private static final int SERVICE = 34;
    private static final int VOTE_SERVICE = 36;
    private static final int LOSS_SERVICE = 37;
    private static final int CENSUS_SERVICE = 38;
    private static final int STOP_SERVICE = 39;
    private static final int DEPARTURE_SERVICE = 41;
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(3);
    private static final long TICK_MILLIS = 200;
    private static final long WITHDRAW_MILLIS = 1_000;

    private final NodeCore core;
    private final PeerTransport transport;
    private final AddressTable addresses;
    private final InstanceDirectory directory;
    private final RosterCache rosters;
    private final InstanceAnnouncer announcer;
    private final LocalVoters voters;
    private final VoterCensus census;
    private final LostConnections lost;
    private final RecentDepartures departures;
    private volatile boolean stopped;
    private volatile boolean withdrawn;

    InstanceWiring(NodeCore core, PeerTransport transport, AddressTable addresses, Instances local, Clock clock) {
        this.core = core;
        this.transport = transport;
        this.addresses = addresses;
        directory = new InstanceDirectory(
                local, this, core.keyspace(), core.threads().workers(), Thread::startVirtualThread);
        rosters = new RosterCache(core.host(), directory::readRoster);
        voters = new LocalVoters(core.host().memory().rollouts());
        announcer = new InstanceAnnouncer(
                local,
                voters::findPresence,
                core.keyspace(),
                core.leases(),
                core.replica().isReplica(),
                () -> System.nanoTime() / 1_000_000);
        census = new VoterCensus(
                core.status().self().value(),
                this,
                scope -> voters.findPresence(scope) != VoterPresence.NONE,
                core.threads().readers(),
                System::nanoTime);
        startCensus();
        lost = new LostConnections(clock);
        departures = new RecentDepartures(lost, (node, request) -> call(node, DEPARTURE_SERVICE, request));
        serve(DEPARTURE_SERVICE, departures::respond, core.threads().workers());
        core.setInstanceCounter(local::connected);
        serve(SERVICE, directory::respond, Thread::startVirtualThread);

        transport.serve(
                VOTE_SERVICE,
                (from, message) -> voters.respond(Bytes.wrap(message)).thenApply(Bytes::unsafeArray));
        core.threads().timer().scheduleWithFixedDelay(voters::expire, 5, 5, TimeUnit.SECONDS);
        new LeaderTasks(core.threads(), () -> !stopped).repeat(TICK_MILLIS, "instance-announcements", announcer::tick);
    }

    private void serve(int service, UnaryOperator<Bytes> handler, Executor executor) {
        transport.serve(
                service,
                (_, message) -> CompletableFuture.supplyAsync(
                        () -> handler.apply(Bytes.wrap(message)).unsafeArray(), executor));
    }

    private void startCensus() {
        transport.serve(CENSUS_SERVICE, (from, message) -> {
            if (withdrawn) throw new AttuneException(ErrorCode.UNAVAILABLE, "the node is stopping");
            return CompletableFuture.completedFuture(
                    census.respond(Bytes.wrap(message)).unsafeArray());
        });
        transport.serve(STOP_SERVICE, (from, message) -> {
            census.recordStop(from.value());
            return CompletableFuture.completedFuture(new byte[0]);
        });
        core.threads().timer().scheduleWithFixedDelay(census::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Starts to watch for crashes among the subscriptions that register with the result. */
    Voters detectCrashes(Voters next, BooleanSupplier handshakesFailing, Clock clock) {
        serve(LOSS_SERVICE, lost::respond, core.threads().workers());
        CrashDetector detector = new CrashDetector(
                new KeyspaceClient(core.keyspace()),
                directory,
                lost,
                request -> listOthers().keySet().stream()
                        .map(node -> call(node, LOSS_SERVICE, request))
                        .toList(),
                handshakesFailing,
                clock);
        // Every node runs this task, not only the leader.
        new LeaderTasks(core.threads(), () -> !stopped)
                .every(CrashDetector.ROUND_SECONDS, "crash-detection", detector::runRound);
        return lost.inFrontOf(next);
    }

    InstanceDirectory directory() {
        return directory;
    }

    LocalVoters voters() {
        return voters;
    }

    @Override
    public VoterRoster readRoster(InstanceScope scope) {
        return census.complete(rosters.read(scope, listOthers()));
    }

    @Override
    public Set<InstanceRef> listDeparted(String environment) {
        return departures.list(environment, listOthers().keySet());
    }

    @Override
    public VoterCensus census() {
        return census;
    }

    /** A witness has no instances, and a read replica may be far away. */
    @Override
    public Set<String> listAsked() {
        Membership members = core.status().membership();
        return Stream.concat(
                        members.keepers().stream(), members.learners().stream().filter(each -> !isReplica(each)))
                .map(MemberId::value)
                .collect(Collectors.toSet());
    }

    /** A node without the service is starting, and has no clients yet. */
    @Override
    public CompletableFuture<Bytes> callCensus(String member, Bytes request) {
        return call(member, CENSUS_SERVICE, request)
                .exceptionallyCompose(failure ->
                        String.valueOf(failure.getMessage()).endsWith("service " + CENSUS_SERVICE + " is not served")
                                ? CompletableFuture.completedFuture(Bytes.EMPTY)
                                : CompletableFuture.failedFuture(failure));
    }

    private boolean isReplica(MemberId learner) {
        return addresses
                .find(learner)
                .filter(member -> member.placement().replica())
                .isPresent();
    }

    @Override
    public CompletableFuture<Bytes> callVoters(String node, Bytes request) {
        return call(node, VOTE_SERVICE, request);
    }

    @Override
    public Map<String, Boolean> listOthers() {
        LogStatus status = core.status();
        Map<String, Boolean> others = new HashMap<>();
        for (MemberId each : status.membership().voters()) others.put(each.value(), false);
        for (MemberId each : status.membership().learners()) others.put(each.value(), isReplica(each));
        others.remove(status.self().value());
        return others;
    }

    @Override
    public CompletableFuture<Bytes> call(String node, Bytes request) {
        return call(node, SERVICE, request);
    }

    private CompletableFuture<Bytes> call(String node, int service, Bytes request) {
        return transport
                .call(new MemberId(node), service, request.unsafeArray(), QUERY_TIMEOUT)
                .thenApply(Bytes::wrap);
    }

    /** Stops the announcements, before the node closes its connections. */
    void stop() {
        stopped = true;
        announcer.stop();
    }

    /** Reports to the other nodes that this node has no instances left. Without a majority, the lease expires instead. */
    CompletableFuture<Void> withdraw() {
        if (listOthers().isEmpty()) return CompletableFuture.completedFuture(null);
        withdrawn = true;
        List<CompletableFuture<?>> steps = new ArrayList<>(List.of(announcer.withdraw()));
        for (String each : listOthers().keySet()) steps.add(call(each, STOP_SERVICE, Bytes.EMPTY));
        return CompletableFuture.allOf(steps.toArray(CompletableFuture[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, WITHDRAW_MILLIS, TimeUnit.MILLISECONDS);
    }
}

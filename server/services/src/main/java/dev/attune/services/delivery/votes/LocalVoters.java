package dev.attune.services.delivery.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.RolloutLock;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.rollout.write.NodeTally;
import dev.attune.services.instances.VoterPresence;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.instances.subscribe.SubscriptionService;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The voting subscriptions of this node, and the rounds that are open among them. Thread-safe; never blocks. */
public final class LocalVoters {

    // A round without requests for this long has lost its writer's node.
    private static final long ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(15);
    // A broken connection must not let a write through unchecked. A crashed application must not delay its repair for
    // long.
    private static final long RECONNECTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MemoryPool memory;
    private final Map<Long, VoteRound> rounds = new ConcurrentHashMap<>();
    // These are guarded by this. A round's lock is taken after it, never before.
    private final Map<InstanceScope, Set<Voter>> voters = new HashMap<>();

    // When each application last lost a voter that had not said goodbye.
    private final Map<InstanceScope, Long> lostNanos = new HashMap<>();

    public LocalVoters(MemoryPool memory) {
        this.memory = memory;
    }

    /** Returns where connections register, so that their subscriptions vote both here and in rollouts. */
    public Voters inFrontOf(Voters rollouts) {
        return new Registration(this, rollouts, false);
    }

    /** Returns whether a voter of this scope is connected to this node, or is expected back. */
    public synchronized VoterPresence findPresence(InstanceScope scope) {
        if (voters.containsKey(scope)) return VoterPresence.CONNECTED;
        return listReconnecting(scope).isEmpty() ? VoterPresence.NONE : VoterPresence.RECONNECTING;
    }

    /** Responds to the request of another node. */
    public CompletableFuture<Bytes> respond(Bytes message) {
        return handle(RoundRequest.decode(message)).thenApply(Records::write);
    }

    /** Closes the rounds of writers that have gone. Call it every few seconds. */
    public synchronized void expire() {
        long now = System.nanoTime();
        lostNanos.values().removeIf(since -> now - since > RECONNECTION_NANOS);
        for (Map.Entry<Long, VoteRound> each : Map.copyOf(rounds).entrySet())
            if (now - each.getValue().requestedNanos() > ABANDONED_NANOS) close(each.getKey(), true);
    }

    CompletableFuture<NodeTally> handle(RoundRequest request) {
        RoundRequest.Header header = request.header();
        boolean aborts = header.step() == RoundRequest.Step.ABORT;
        if (aborts || header.step() == RoundRequest.Step.END) close(RoundRequest.toNumber(header.round()), aborts);
        VoteRound round = findOrOpen(request);
        if (round == null) return CompletableFuture.completedFuture(NodeTally.UNKNOWN);
        if (header.step() == RoundRequest.Step.COMMIT) round.commit(header.revision());
        return round.awaitResponses(header.seenVersion(), listReconnecting(header.scope()));
    }

    private synchronized Set<String> listReconnecting(InstanceScope scope) {
        if (lostNanos.isEmpty()) return Set.of();
        long now = System.nanoTime();
        return lostNanos.entrySet().stream()
                .filter(each -> now - each.getValue() < RECONNECTION_NANOS && scope.includes(each.getKey()))
                .filter(each -> !voters.containsKey(each.getKey()))
                .map(each -> each.getKey().application())
                .collect(Collectors.toSet());
    }

    private synchronized @Nullable VoteRound findOrOpen(RoundRequest request) {
        long number = RoundRequest.toNumber(request.header().round());
        VoteRound round = rounds.get(number);
        ProposedWrite proposal = request.proposal();
        if (round != null || proposal == null) return round;

        Reservation held = memory.reservation();
        held.resize(proposal.measure());
        round = new VoteRound(request.header(), proposal, held);
        rounds.put(number, round);
        voters.getOrDefault(request.header().scope(), Set.of()).forEach(round::requestVote);
        return round;
    }

    private synchronized void close(long number, boolean abort) {
        VoteRound round = rounds.remove(number);
        if (round != null) round.close(abort);
    }

    private synchronized void add(Voter voter) {
        for (InstanceScope each : listScopes(voter))
            voters.computeIfAbsent(each, none -> new HashSet<>()).add(voter);
        lostNanos.remove(voter.scope);
        rounds.values().forEach(round -> round.join(voter));
    }

    private synchronized void remove(Voter voter) {

        for (InstanceScope each : listScopes(voter))
            voters.computeIfPresent(each, (scope, all) -> all.remove(voter) && all.isEmpty() ? null : all);
        if (!voter.departed) lostNanos.put(voter.scope, System.nanoTime());
        rounds.values()
                .forEach(round -> round.record(votes -> {
                    if (voter.departed) votes.departed(voter);
                    else votes.disconnected(voter);
                }));
    }

    private static List<InstanceScope> listScopes(Voter voter) {
        return List.of(voter.scope, new InstanceScope(voter.scope.environment(), ""));
    }

    private record Registration(LocalVoters local, Voters rollouts, boolean isSdk) implements Voters {
        @Override
        public Seat joined(InstanceSpec spec, SubscriptionService.Subscription subscription) {
            return seat(new Voter(spec, subscription, isSdk), rollouts.joined(spec, subscription));
        }

        @Override
        public Voters with(ClientTraits traits) {
            return new Registration(local, rollouts.with(traits), traits.isSdk());
        }

        private Seat seat(Voter voter, Seat inRollouts) {
            local.add(voter);
            return new SharedSeat(local, voter, inRollouts);
        }
    }

    private record SharedSeat(LocalVoters local, Voter voter, Voters.Seat inRollouts) implements Voters.Seat {
        @Override
        public boolean offer(Answer answer) {
            if (answer.rollout() < RolloutLock.FIRST_WRITE) return inRollouts.offer(answer);
            VoteRound round = local.rounds.get(answer.rollout());
            if (round != null) round.record(votes -> votes.answered(voter, answer));
            return true;
        }

        @Override
        public void startFailed(String cause) {
            inRollouts.startFailed(cause);
        }

        @Override
        public void exiting() {
            voter.departed = true;
            inRollouts.exiting();
        }

        @Override
        public void departed() {
            voter.departed = true;
            inRollouts.departed();
        }

        @Override
        public void left() {
            local.remove(voter);
            inRollouts.left();
        }
    }
}

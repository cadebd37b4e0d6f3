package dev.attune.services.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.services.rollouts.Voters;
import dev.attune.services.subscribe.ProposedWrite;
import dev.attune.services.subscribe.SubscriptionService;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The voting subscriptions of this node, and the rounds that are open among them. Thread-safe; never blocks. */
public final class LocalVoters {
    // Rounds share the directives of rollouts, whose numbers count from 1. All numbers fit a JSON double.
    private static final long FIRST_NUMBER = 1L << 40;
    private static final int NUMBERS_PER_MILLI = 2_048;
    // A round without requests for this long has lost its writer's node.
    private static final long ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(15);
    // A broken connection must not let a write through unchecked. A crashed application must not delay its repair for
    // long.
    private static final long RECONNECTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MemoryPool memory;
    private final Map<Long, VoteRound> byNumber = new ConcurrentHashMap<>();
    // These are guarded by this. A round's lock is taken after it, never before.
    private final Map<InstanceScope, Set<Voter>> voters = new HashMap<>();
    private final Map<String, VoteRound> rounds = new HashMap<>();
    // When each application lost its last voter.
    private final Map<InstanceScope, Long> lostNanos = new HashMap<>();
    private long lastNumber = FIRST_NUMBER;

    public LocalVoters(MemoryPool memory) {
        this.memory = memory;
    }

    /** Returns where connections register, so that their subscriptions vote both here and in rollouts. */
    public Voters inFrontOf(Voters rollouts) {
        return new Registration(this, rollouts, false);
    }

    /** Returns whether a voter of this scope is connected to this node, or is expected back. */
    public synchronized boolean hasVoters(InstanceScope scope) {
        return voters.containsKey(scope) || !listReconnecting(scope).isEmpty();
    }

    /** Responds to the request of another node. */
    public CompletableFuture<Bytes> respond(Bytes message) {
        return handle(RoundRequest.decode(message)).thenApply(Records::write);
    }

    /** Closes the rounds of writers that have gone. Call it every few seconds. */
    public synchronized void expire() {
        long now = System.nanoTime();
        lostNanos.values().removeIf(since -> now - since > RECONNECTION_NANOS);
        for (Map.Entry<String, VoteRound> each : Map.copyOf(rounds).entrySet())
            if (now - each.getValue().requestedNanos() > ABANDONED_NANOS) close(each.getKey(), true);
    }

    CompletableFuture<NodeTally> handle(RoundRequest request) {
        RoundRequest.Header header = request.header();
        boolean aborts = header.step() == RoundRequest.Step.ABORT;
        if (aborts || header.step() == RoundRequest.Step.END) close(header.round(), aborts);
        VoteRound round = findOrOpen(request);
        if (round == null) return CompletableFuture.completedFuture(NodeTally.UNKNOWN);
        if (header.step() == RoundRequest.Step.COMMIT) round.commit(header.revision());
        Set<String> reconnecting = listReconnecting(header.scope());
        return round.awaitResponses(header.seenVersion()).thenApply(tally -> tally.withReconnecting(reconnecting));
    }

    private synchronized Set<String> listReconnecting(InstanceScope scope) {
        long now = System.nanoTime();
        return lostNanos.entrySet().stream()
                .filter(each -> now - each.getValue() < RECONNECTION_NANOS && scope.includes(each.getKey()))
                .map(each -> each.getKey().application())
                .collect(Collectors.toSet());
    }

    private synchronized @Nullable VoteRound findOrOpen(RoundRequest request) {
        VoteRound round = rounds.get(request.header().round());
        ProposedWrite proposal = request.proposal();
        if (round != null || proposal == null) return round;
        // An instance can move to another node, which must not reuse a number that the instance remembers.
        long earliest = System.currentTimeMillis() * NUMBERS_PER_MILLI;
        lastNumber =
                Math.max(lastNumber + 1, earliest + ThreadLocalRandom.current().nextInt(NUMBERS_PER_MILLI));
        Reservation held = memory.reservation();
        held.resize(proposal.measure());
        round = new VoteRound(lastNumber, request.header(), proposal, held);
        rounds.put(request.header().round(), round);
        byNumber.put(lastNumber, round);
        voters.getOrDefault(request.header().scope(), Set.of()).forEach(round::requestVote);
        return round;
    }

    private synchronized void close(String id, boolean abort) {
        VoteRound round = rounds.remove(id);
        if (round == null) return;
        byNumber.remove(round.number());
        round.close(abort);
    }

    private synchronized void add(Voter voter) {
        for (InstanceScope each : listScopes(voter))
            voters.computeIfAbsent(each, none -> new HashSet<>()).add(voter);
        lostNanos.remove(voter.scope);
        rounds.values().forEach(round -> round.join(voter));
    }

    private synchronized void remove(Voter voter) {
        voter.connected = false;
        for (InstanceScope each : listScopes(voter))
            voters.computeIfPresent(each, (scope, all) -> all.remove(voter) && all.isEmpty() ? null : all);
        if (!voters.containsKey(voter.scope)) lostNanos.put(voter.scope, System.nanoTime());
        rounds.values().forEach(round -> round.disconnected(voter));
    }

    private synchronized void forget(Voter voter) {
        lostNanos.remove(voter.scope);
        rounds.values().forEach(round -> round.drop(voter));
    }

    private static List<InstanceScope> listScopes(Voter voter) {
        return List.of(voter.scope, new InstanceScope(voter.scope.environment(), ""));
    }

    private record Registration(LocalVoters local, Voters rollouts, boolean knowsDryRuns) implements Voters {
        @Override
        public Seat joined(InstanceSpec spec, SubscriptionService.Subscription subscription) {
            return seat(new Voter(spec, subscription, false, false), rollouts.joined(spec, subscription));
        }

        @Override
        public Seat joinedWithRestarts(InstanceSpec spec, SubscriptionService.Subscription subscription) {
            return seat(
                    new Voter(spec, subscription, true, knowsDryRuns), rollouts.joinedWithRestarts(spec, subscription));
        }

        @Override
        public Voters withDryRuns() {
            return new Registration(local, rollouts, true);
        }

        private Seat seat(Voter voter, Seat inRollouts) {
            local.add(voter);
            return new SharedSeat(local, voter, inRollouts);
        }
    }

    private record SharedSeat(LocalVoters local, Voter voter, Voters.Seat inRollouts) implements Voters.Seat {
        @Override
        public boolean offer(Answer answer) {
            if (answer.rollout() < FIRST_NUMBER) return inRollouts.offer(answer);
            VoteRound round = local.byNumber.get(answer.rollout());
            if (round != null) round.answered(voter, answer);
            return true;
        }

        @Override
        public void startFailed(String cause) {
            inRollouts.startFailed(cause);
        }

        @Override
        public void departed() {
            local.forget(voter);
            inRollouts.departed();
        }

        @Override
        public void left() {
            local.remove(voter);
            inRollouts.left();
        }
    }
}

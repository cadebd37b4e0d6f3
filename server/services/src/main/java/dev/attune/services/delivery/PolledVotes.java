package dev.attune.services.delivery;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.concurrent.CallerDeadline;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.instances.VoterPresence;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.InstanceDelivery.Order;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.subscribe.ProposedWrite;
import dev.attune.services.votes.LocalVoters;
import dev.attune.services.votes.Poll;
import dev.attune.services.votes.VotePeers;
import dev.attune.services.votes.VoterCensus;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Collects the votes of the instances on all nodes, with one {@link Poll} for each write. Thread-safe; blocks. */
record PolledVotes(
        LocalVoters local, VotePeers peers, CheckedWrite.Parts parts, MemoryPool memory, WaitingWrites waiting)
        implements WriteVotes {

    /** An announcement saves the query, but a missing one proves nothing. */
    @Override
    public boolean mayHaveVoters(StoreView view, InstanceScope scope) {
        if (local.findPresence(scope) != VoterPresence.NONE
                || !view.seenApplications().isEmpty()
                || view.firstKey(InstanceSummary.range(scope)).isPresent()) return true;
        VoterCensus census = peers.census();
        VoterCensus.Count count = view.awaitOrAssume(() -> census.count(scope), census.predictEmpty());
        if (count.withVoters().isEmpty()) Poll.warnOfSilence(count.silent());
        return !count.withVoters().isEmpty();
    }

    /** A rollout finds only the instances of nodes that hold a lease. */
    @Override
    public void warnOfUnannounced(StoreView view, InstanceScope scope) {
        VoterCensus.Count count = Futures.await(peers.census().count(scope));
        Poll.warnOfSilence(count.silent());
        for (String node : count.withVoters())
            if (view.get(InstanceSummary.nodeKey(node)).isEmpty())
                RequestWarnings.add(
                        WarningCode.NOT_CHECKED,
                        "the instances on node " + node + " have just connected, and may not have checked the release");
    }

    @Override
    public DryRunResult runDry(InstanceScope scope, ProposedWrite proposal, long revision) {
        memory.requireRoom(proposal.measure());
        return waiting.run(false, () -> {
            try (Poll poll = new Poll(
                    local,
                    peers,
                    scope,
                    proposal,
                    RestartScope.NONE,
                    now -> new WriteDecision(
                            WriteTimeouts.DRY_RUN,
                            new HashSet<>(),
                            new FileReaders(parts.store(), proposal.listFiles())::includes,
                            now))) {
                return new DryRunResult(poll.voteOnDryRun(revision).tally(), poll.listForecasts());
            }
        });
    }

    @Override
    public FleetTally vote(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal) {
        return waiting.run(false, () -> check(ballot, write -> write.vote(writes, onRefusal)));
    }

    @Override
    public DeliveryStatus deliver(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal) {
        return waiting.run(ballot.order().isUrgent(), () -> check(ballot, write -> write.run(writes, onRefusal)));
    }

    private <T> T check(Ballot ballot, Function<CheckedWrite, T> run) {
        StoreView view = ballot.view();
        Order order = ballot.order();
        ProposedWrite proposal = ballot.proposal();
        memory.requireRoom(proposal.measure());
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        if (!order.isUrgent())
            waiting.claim(CheckedDelivery.listFiles(order.plan()), done)
                    .ifPresent(earlier -> WriteTurns.awaitLocal(view, earlier));
        try (Poll poll = new Poll(
                local,
                peers,
                ballot.scope(),
                proposal,
                ballot.plan().restarts().scope(),
                now -> new WriteDecision(
                        chooseTimeouts(order, ballot.plan()),
                        view.seenApplications(),
                        new FileReaders(parts.store(), proposal.listFiles())::includes,
                        now))) {
            return run.apply(new CheckedWrite(parts, view, order, ballot.plan(), poll));
        } finally {
            done.complete(true);
        }
    }

    /** One hung instance may take half of the caller's time. Instances that a canary rule has frozen must not keep it in place. */
    private WriteTimeouts chooseTimeouts(Order order, RolloutPlan plan) {
        long voteMillis = CallerDeadline.limit(2 * plan.lostAfterMillis()) / 2;
        return WriteTimeouts.of(
                        voteMillis,
                        order.isUrgent()
                                || (order.plan().editsRule() && order.plan().isUndo()))
                .withMajority(plan.strategy().byMajority());
    }
}

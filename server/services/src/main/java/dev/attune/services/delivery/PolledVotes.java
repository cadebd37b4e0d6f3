package dev.attune.services.delivery;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.http.CallerDeadline;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.rollout.write.WriteVerdict;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.concurrent.WaitingWrites;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.votes.LocalVoters;
import dev.attune.services.delivery.votes.Poll;
import dev.attune.services.delivery.votes.VotePeers;
import dev.attune.services.delivery.votes.VoterCensus;
import dev.attune.services.instances.VoterPresence;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.WriteRecords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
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
        VoterCensus.Count count = Futures.await(peers.census().count(scope));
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
    public DryRunResult runDry(InstanceScope scope, ProposedWrite proposal, long revision, WriteTimeouts timeouts) {
        memory.requireRoom(proposal.measure());
        return waiting.run(false, () -> {
            try (Poll poll = open(scope, proposal, RestartScope.NONE, timeouts, new HashSet<>())) {
                return new DryRunResult(poll.voteOnDryRun(revision).tally(), poll.listForecasts());
            }
        });
    }

    @Override
    public FleetTally vote(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal) {
        return waiting.run(false, () -> vote(ballot, writes, onRefusal, (poll, votes) -> votes));
    }

    @Override
    public DeliveryStatus deliver(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal) {
        return waiting.run(
                ballot.order().isUrgent(),
                () -> vote(
                        ballot,
                        writes,
                        onRefusal,
                        (poll, votes) -> new CheckedWrite(parts, ballot.view(), ballot.order(), ballot.plan(), poll)
                                .run(writes, votes)));
    }

    private <T> T vote(
            Ballot ballot,
            PlannedWrites writes,
            Function<String, List<Operation>> onRefusal,
            BiFunction<Poll, FleetTally, T> onAcceptance) {
        StoreView view = ballot.view();
        DeliveryOrder order = ballot.order();
        ProposedWrite proposal = ballot.proposal();
        memory.requireRoom(proposal.measure());
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        if (!order.isUrgent())
            waiting.claim(AffectedApplications.listFiles(order.plan().files()), done)
                    .ifPresent(earlier -> {
                        throw WriteQueue.endAttempt(view, WriteQueue.await(view, earlier, WriteQueue.TURN_MILLIS));
                    });
        try (Poll poll = open(
                ballot.scope(),
                proposal,
                ballot.plan().restarts().scope(),
                chooseTimeouts(order, ballot.plan()),
                view.seenApplications())) {
            WriteVerdict vote = poll.vote(view.revision());
            if (vote.kind() == WriteVerdict.Kind.REFUSE) {
                String reason = vote.tally()
                        .findObjection()
                        .map(each -> ObjectionAdvice.join(each, order.plan().describeTunedKeys()))
                        .orElse(vote.reason());
                recordRefusal(ballot, writes, reason, onRefusal.apply(reason));
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Nothing was published: "
                                + ObjectionAdvice.append(reason, poll.awaitRemaining(), false, order.plan()));
            }
            RequestWarnings.addDeliveryNote(vote.reason());
            return onAcceptance.apply(poll, vote.tally());
        } finally {
            done.complete(true);
        }
    }

    private Poll open(
            InstanceScope scope,
            ProposedWrite proposal,
            RestartScope restarts,
            WriteTimeouts timeouts,
            Set<String> seen) {
        FileReaders readers = new FileReaders(parts.store(), proposal.listFiles());
        return new Poll(
                local,
                peers,
                scope,
                proposal,
                restarts,
                now -> new WriteDecision(timeouts, seen, readers::includes, now));
    }

    /** The audit record has the conditions of the write, so a vote on an outdated plan is repeated instead. */
    private void recordRefusal(Ballot ballot, PlannedWrites writes, String reason, List<Operation> notes) {
        RolloutPlan plan = ballot.plan();
        List<String> files =
                plan.files().stream().map(each -> each.file().toString()).toList();
        List<Operation> records = new ArrayList<>(notes);
        records.addAll(parts.audit().recordTargets(plan.author(), "file.refused", files, reason));
        ballot.view().commit(writes.conditions(), WriteRecords.attachRefused(records, ballot.order(), writes));
        parts.end(DeliveryMetrics.Outcome.REFUSED, plan, reason);
    }

    /** One hung instance may take half of the caller's time. Instances that a canary rule has frozen must not keep it in place. */
    private WriteTimeouts chooseTimeouts(DeliveryOrder order, RolloutPlan plan) {
        long voteMillis = CallerDeadline.limit(2 * plan.lostAfterMillis()) / 2;
        return WriteTimeouts.of(
                        voteMillis,
                        order.isUrgent()
                                || (order.plan().editsRule() && order.plan().isUndo()))
                .withMajority(plan.strategy().byMajority());
    }
}

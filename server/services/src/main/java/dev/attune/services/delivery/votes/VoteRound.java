package dev.attune.services.delivery.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.http.memory.Reservation;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.write.NodeTally;
import dev.attune.rollout.write.NodeVotes;
import dev.attune.services.delivery.votes.RoundRequest.Step;
import dev.attune.services.instances.subscribe.OwedDirective;
import dev.attune.services.instances.subscribe.ProposedWrite;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sends the directives of one write to the instances of this node, and feeds their responses to a {@link NodeVotes}. Thread-safe; never blocks. */
final class VoteRound {
    private static final SharedTick NEWS_TICK = new SharedTick(250);

    private final InstanceScope scope;
    private final Directive vote;
    private final ProposedWrite proposal;
    private final Reservation memory;
    private final NodeVotes<Voter> votes = new NodeVotes<>();
    private boolean reportsRequested;
    private long seenVersion;
    private CompletableFuture<Boolean> news = new CompletableFuture<>();
    private volatile long requestedNanos = System.nanoTime();

    VoteRound(RoundRequest.Header first, ProposedWrite proposal, Reservation memory) {
        this.scope = first.scope();
        this.proposal = proposal;
        this.memory = memory;
        Directive.Kind kind = first.step() == Step.DRY_RUN ? Directive.Kind.DRY_RUN : Directive.Kind.PREPARE;
        vote = new Directive(
                kind, RoundRequest.toNumber(first.round()), NodeVotes.VOTE_STEP, first.revision(), first.restarts());
    }

    /** Returns the time of the last request from the writer's node. */
    long requestedNanos() {
        return requestedNanos;
    }

    /** Asks a voter that has connected during the vote. */
    synchronized void join(Voter voter) {
        if (votes.isPublished() || !scope.includes(voter.scope)) return;
        votes.joined(voter.instance);
        requestVote(voter);
    }

    synchronized void requestVote(Voter voter) {
        votes.asked(voter, voter.instance);
        Runnable abstain =
                () -> record(each -> each.answered(voter, Answer.abstain(vote, "its client has no dry runs")));
        voter.subscription.direct(new OwedDirective(
                createDirective(vote.kind(), NodeVotes.VOTE_STEP, vote.revision(), voter.isSdk),
                proposal,
                () -> record(each -> each.drop(voter)),
                revision -> requestReport(voter, revision),
                vote.kind() == Directive.Kind.DRY_RUN && !voter.isSdk ? abstain : null));
    }

    /** Requests the reports that the subscriptions have not requested yet, when they saw the commit. */
    synchronized void commit(long revision) {
        if (reportsRequested) return;
        reportsRequested = true;
        votes.published();
        for (Voter each : votes.listVoters()) each.subscription.published(vote.rollout(), revision);
    }

    /** Only a voter that is waited for can wait for a turn to restart. */
    private synchronized Directive requestReport(Voter voter, long revision) {
        votes.published();
        return createDirective(
                Directive.Kind.COMMIT, NodeVotes.LAST_STEP, revision, voter.isSdk && votes.awaits(voter));
    }

    /** Passes an event to the votes. */
    synchronized void record(Consumer<NodeVotes<Voter>> event) {
        event.accept(votes);
        if (votes.hasNews(seenVersion)) news.complete(true);
    }

    /** Completes when there is news since that version, or else after a short time. */
    synchronized CompletableFuture<NodeTally> awaitResponses(long version, Set<String> reconnecting) {
        requestedNanos = System.nanoTime();
        seenVersion = version;
        if (votes.hasNews(version)) return CompletableFuture.completedFuture(toTally(reconnecting));
        news = new CompletableFuture<>();
        return NEWS_TICK.limit(news).thenApply(settled -> toTally(reconnecting));
    }

    /** @param abort whether to notify the voters that the write will not come */
    synchronized void close(boolean abort) {
        boolean prepared = abort && vote.kind() == Directive.Kind.PREPARE && !votes.isPublished();
        for (Voter voter : votes.listVoters()) {
            if (prepared)
                voter.subscription.direct(
                        createDirective(Directive.Kind.ABORT, NodeVotes.LAST_STEP, vote.revision(), false));
            // Directives must not pile up for an instance that is frozen.
            voter.subscription.withdraw(vote.rollout());
        }
        proposal.evict();
        memory.close();
    }

    private Directive createDirective(Directive.Kind kind, long step, long revision, boolean mayRestart) {
        return new Directive(kind, vote.rollout(), step, revision, mayRestart ? vote.restarts() : RestartScope.NONE);
    }

    private synchronized NodeTally toTally(Set<String> reconnecting) {
        return votes.toTally(reconnecting);
    }
}

package dev.attune.services.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.http.memory.Reservation;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.services.subscribe.ProposedWrite;
import dev.attune.services.votes.Response.State;
import dev.attune.services.votes.RoundRequest.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The vote on one write among the instances of this node, and then their reports. Thread-safe; never blocks. */
final class VoteRound {
    private static final long NEWS_MILLIS = 250;
    private static final long VOTE_STEP = 1;
    private static final long LAST_STEP = 2;

    private final long number;
    private final InstanceScope scope;
    private final ProposedWrite proposal;
    private final Reservation memory;
    private final Map<Voter, Response> responses = new LinkedHashMap<>();
    private final List<String> joined = new ArrayList<>();
    private Directive directive;
    private int awaited;
    private boolean interrupted;
    private long version = 1;
    private CompletableFuture<Boolean> news = new CompletableFuture<>();
    private volatile long requestedNanos = System.nanoTime();

    /** @param number takes the place of a rollout's number in the directives */
    VoteRound(long number, RoundRequest.Header first, ProposedWrite proposal, Reservation memory) {
        this.number = number;
        this.scope = first.scope();
        this.proposal = proposal;
        this.memory = memory;
        Directive.Kind kind = first.step() == Step.DRY_RUN ? Directive.Kind.DRY_RUN : Directive.Kind.PREPARE;
        directive = new Directive(kind, number, VOTE_STEP, first.revision(), first.restarts());
    }

    long number() {
        return number;
    }

    /** Returns the time of the last request from the writer's node. */
    long requestedNanos() {
        return requestedNanos;
    }

    /** Asks a voter that has connected during the vote. It replaces an earlier connection of the same instance. */
    synchronized void join(Voter voter) {
        if (directive.step() != VOTE_STEP || !scope.includes(voter.scope)) return;
        responses
                .values()
                .removeIf(
                        each -> each.state() == State.SILENT && each.instance().equals(voter.name));
        joined.add(voter.name);
        requestVote(voter);
    }

    synchronized void requestVote(Voter voter) {
        Response asked = new Response(voter.scope.application(), voter.name, State.AWAITED, "");
        if (directive.kind() == Directive.Kind.DRY_RUN && !voter.knowsDryRuns) {
            record(voter, asked.with(State.ABSTAINED, "its client has no dry runs"));
            return;
        }
        record(voter, asked);
        voter.subscription.propose(restrict(directive, voter.knowsRestarts), proposal, () -> drop(voter));
    }

    /** Requests the reports. Only voters that accepted are waited for, and only they can wait for a turn to restart. */
    synchronized void commit(long revision) {
        if (directive.step() == LAST_STEP) return;
        directive = new Directive(Directive.Kind.COMMIT, number, LAST_STEP, revision, directive.restarts());
        // An earlier request must not get a tally of both steps.
        news = new CompletableFuture<>();
        Map.copyOf(responses).forEach((voter, vote) -> {
            boolean accepted = vote.state() == State.AGREED && voter.connected;
            if (accepted) record(voter, vote.with(State.AWAITED, ""));
            else if (vote.state() == State.AGREED || vote.state() == State.AWAITED)
                record(voter, vote.with(State.SILENT, ""));
            voter.subscription.direct(restrict(directive, accepted && voter.knowsRestarts));
        });
    }

    synchronized void answered(Voter voter, Answer answer) {
        Response last = responses.get(voter);
        if (last == null || !last.state().hasNotResponded()) return;
        // A vote that arrives after the commit still counts if it is a rejection.
        boolean current = answer.step() == directive.step() && directive.kind().takes(answer.kind());
        if (current || answer.kind() == Answer.Kind.REJECTED) record(voter, last.with(answer));
    }

    /** Notes that a voter has lost its connection. A vote that it gave stays. */
    synchronized void disconnected(Voter voter) {
        Response last = responses.get(voter);
        if (last != null && last.state() == State.AWAITED) record(voter, last.with(State.SILENT, ""));
    }

    /** Forgets a voter that the write does not affect, or that has stopped in an orderly way. An objection stays. */
    synchronized void drop(Voter voter) {
        Response last = responses.get(voter);
        if (last != null && !last.state().objects()) record(voter, null);
    }

    /** Completes when every awaited voter has responded since that version or one objects, or else after a short time. */
    CompletableFuture<NodeTally> awaitResponses(long seenVersion) {
        requestedNanos = System.nanoTime();
        synchronized (this) {
            if (version > seenVersion && isSettled()) return CompletableFuture.completedFuture(tally());
            news = new CompletableFuture<>();
            return news.completeOnTimeout(false, NEWS_MILLIS, TimeUnit.MILLISECONDS)
                    .thenApply(settled -> tally());
        }
    }

    /**
     * @param abort whether to notify the voters that the write will not come
     */
    synchronized void close(boolean abort) {
        boolean prepared = abort && directive.kind() == Directive.Kind.PREPARE;
        for (Voter voter : responses.keySet()) {
            if (prepared)
                voter.subscription.direct(new Directive(Directive.Kind.ABORT, number, LAST_STEP, directive.revision()));
            // Directives must not pile up for an instance that is frozen.
            voter.subscription.withdraw(number);
        }
        responses.clear();
        proposal.evict();
        memory.close();
    }

    private static Directive restrict(Directive full, boolean mayRestart) {
        return mayRestart ? full : new Directive(full.kind(), full.rollout(), full.step(), full.revision());
    }

    private void record(Voter voter, @Nullable Response next) {
        Response last = next == null ? responses.remove(voter) : responses.put(voter, next);
        if (last != null && last.state() == State.AWAITED) awaited--;
        if (next != null && next.state() == State.AWAITED) awaited++;
        interrupted |= next != null && (next.state().objects() || next.state() == State.RESTART_NEEDED);
        version++;
        if (isSettled()) news.complete(true);
    }

    private boolean isSettled() {
        return awaited == 0 || interrupted;
    }

    private synchronized NodeTally tally() {
        Map<String, Integer> agreed = new HashMap<>();
        List<Response> others = new ArrayList<>();
        int inactive = 0;
        String example = "";
        for (Response each : responses.values()) {
            if (each.state() != State.AGREED) {
                others.add(each);
                continue;
            }
            agreed.merge(each.application(), 1, Integer::sum);
            if (each.reason().isEmpty()) continue;
            inactive++;
            example = each.reason();
        }
        return new NodeTally(version, agreed, others, List.copyOf(joined), inactive, example, Set.of());
    }
}

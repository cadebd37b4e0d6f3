package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Message;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recovers a voter that has lost durable state (G7). It cannot know what it promised or accepted. So it does not vote
 * until every other voter has reported its state, and it has learned every value that it may have helped to choose.
 *
 * <p>This is enough for three reasons. A ballot that it promised was also promised by the ballot's owner, which stored
 * the promise before it asked for others. A value that it helped to choose is held by another member of that quorum, or
 * was lost with the leader's memory before anybody could act on it. A membership change that it does not know of was
 * chosen by a quorum of the previous members, one of which responds with a later slot; so it learns of the change, and
 * must ask the new members too. A member that is a quorum on its own can never be repaired in this way.
 *
 * <p>A witness that skipped a snapshot no longer holds the entries before it, although it helped to choose them. It
 * votes again only when every voter with state durably knows that they are all chosen. Otherwise one of those voters
 * and this witness could form a quorum in which no member has the entries.
 */
final class Repair {
    private final MemberState state;
    private final long nonce;
    private final SortedMap<MemberId, Message.RepairAnswer> answers = new TreeMap<>();
    private long lastAsked = Long.MIN_VALUE;
    private long lastChosen;
    // The slot up to which a witness holds no entries.
    private long skipped;

    Repair(MemberState state, long nonce) {
        this.state = state;
        this.nonce = nonce;
        if (state.configuration().isWitness(state.self)) skipped = state.ledger.chosen();
    }

    /** Records that a witness skipped a snapshot. */
    void skippedTo(long slot) {
        skipped = slot;
    }

    void tick() {
        if (!state.damaged) return;
        if (lastAsked != Long.MIN_VALUE && state.now - lastAsked < state.options.heartbeatMillis()) return;
        lastAsked = state.now;
        for (MemberId voter : state.otherVoters())
            if (!answers.containsKey(voter)) state.out.send(voter, new Message.RepairAsk(nonce));
        askForMore();
    }

    /**
     * Asks the leader to fill the log if a voter holds entries beyond the chosen watermark, perhaps from an abandoned
     * ballot. Their outcome is certain only once those slots are chosen, which does not happen on an idle log.
     */
    private void askForMore() {
        long chosen = state.ledger.chosen();
        boolean quiet = chosen == lastChosen;
        lastChosen = chosen;
        long wanted = 0;
        for (Message.RepairAnswer answer : answers.values()) wanted = Math.max(wanted, answer.last());
        if (quiet && wanted > chosen && state.leader.isPresent())
            state.out.send(state.leader.get(), new Message.Fetch(wanted));
    }

    void onAsk(MemberId from, Message.RepairAsk ask) {
        if (state.damaged) return;
        state.ledger.forceChosenWrite();
        state.out.sendOnceDurable(
                from,
                new Message.RepairAnswer(ask.nonce(), state.promised, state.ledger.last(), state.ledger.chosen()));
    }

    void onAnswer(MemberId from, Message.RepairAnswer answer) {
        if (state.damaged && answer.nonce() == nonce) answers.putIfAbsent(from, answer);
    }

    /** Completes the repair if its conditions are met. Call it after each response or newly chosen entry. */
    void check() {
        if (!state.damaged
                || state.configuration().voters().isEmpty()
                || !answers.keySet().containsAll(state.otherVoters())
                || decidesAlone()) return;
        Ballot highest = state.promised;
        for (MemberId voter : state.otherVoters()) {
            Message.RepairAnswer answer = answers.get(voter);
            if (answer == null || answer.last() > state.ledger.chosen()) return;
            if (answer.chosen() < skipped && !state.configuration().isWitness(voter)) {
                // Discard the response, so that the next tick asks this voter again.
                answers.remove(voter);
                return;
            }
            if (answer.promised().compareTo(highest) > 0) highest = answer.promised();
        }
        state.damaged = false;
        if (!highest.equals(state.promised)) state.promise(highest);
        state.out.write(new Effects.Write.SetSound());
        state.out.reached(CoverageMarker.REPAIRED);
    }

    private boolean decidesAlone() {
        java.util.List<MemberId> alone = java.util.List.of(state.self);
        return state.configuration().quorums().phase1(alone)
                || state.configuration().quorums().phase2(alone);
    }
}

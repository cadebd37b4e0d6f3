package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * The acceptor and learner. It accepts the entries of a ballot only in slot order and without gaps, so one slot number
 * describes and acknowledges everything that it holds in that ballot.
 */
final class Acceptor {
    private final MemberState state;
    private final Runnable stepDown;
    // The sequence number of the latest Accept in the current ballot.
    private long lastSeq;
    // The slot up to which a witness has compacted its log.
    private long trimmed;

    /**
     * @param stepDown makes this member a follower, whatever its role
     */
    Acceptor(MemberState state, Runnable stepDown) {
        this.state = state;
        this.stepDown = stepDown;
    }

    void onPrepare(MemberId from, Message.Prepare prepare) {
        Ballot ballot = prepare.ballot();
        if (state.damaged || !admitBallot(from, ballot)) return;
        if (!ballot.equals(state.promised)) {
            stepDown.run();
            follow(Optional.empty());
            state.promise(ballot);
        }
        state.deadline = state.now + state.addJitter(state.options.electionMillis());
        long chosen = state.ledger.chosen();
        long last = state.ledger.last();
        List<Entry> entries = chosen >= prepare.from() ? List.of() : state.ledger.page(prepare.from(), last);
        state.out.sendOnceDurable(from, new Message.Promise(ballot, prepare.from(), chosen, last, entries));
    }

    /** Rejects the message and returns false if a higher ballot was promised. */
    private boolean admitBallot(MemberId from, Ballot ballot) {
        state.observeRound(ballot);
        if (ballot.isAcceptableAfter(state.promised)) return true;
        if (ballot.round() == state.promised.round()) state.out.reached(CoverageMarker.SAME_ROUND_REFUSED);
        state.out.send(from, new Message.Nack(ballot, state.promised));
        return false;
    }

    private void follow(Optional<MemberId> leader) {
        state.role = PaxosRole.FOLLOWER;
        state.leader = leader;
    }

    void onAccept(MemberId from, Message.Accept accept) {
        Ballot ballot = accept.ballot();
        if (!admitBallot(from, ballot)) return;
        if (!state.leader.equals(Optional.of(from)) || state.role != PaxosRole.FOLLOWER) lastSeq = 0;
        if (!ballot.equals(state.promised)) {
            stepDown.run();
            state.promise(ballot);
            lastSeq = 0;
        }
        follow(Optional.of(from));
        state.leaderHeard = state.now;
        state.deadline = state.now + state.addJitter(state.options.electionMillis());
        lastSeq = Math.max(lastSeq, accept.seq());
        state.count(ballot);
        take(from, accept);
    }

    private void take(MemberId from, Message.Accept accept) {
        Ledger ledger = state.ledger;
        boolean early = accept.first() > state.held + 1;
        if (early) {
            state.out.reached(CoverageMarker.ACCEPT_TOO_EARLY);
            state.out.send(from, new Message.Missing(accept.ballot(), accept.seq(), state.held + 1));
        } else {
            for (Entry entry : accept.entries()) {
                if (entry.slot() <= state.held) continue;
                ledger.accept(entry, 0);
                state.held = entry.slot();
            }
        }
        ledger.choose(Math.min(accept.chosen(), state.held));
        trim(accept.trim());
        if (accept.confirm() && !state.damaged) state.out.send(from, new Message.Heard(accept.ballot(), accept.seq()));
        if (!early)
            state.out.sendOnceDurable(
                    from, new Message.Accepted(accept.ballot(), state.held, state.settled, !state.damaged));
    }

    /** Compacts a witness's log, which retains only entries that another voter may still need. */
    private void trim(long through) {
        state.trim = Math.max(state.trim, through);
        if (!state.configuration().isWitness(state.self)) return;
        long upTo = Math.min(through, state.ledger.chosen());
        // The current configuration must already apply after the compaction point.
        if (upTo < state.ledger.configurationSince()) return;
        // Compact in batches while catching up with the trim point, but at once when it is reached.
        boolean last = upTo == through && upTo > trimmed;
        if (!last && upTo < trimmed + Math.max(1, state.options.windowSlots() / 4)) return;
        trimmed = upTo;
        state.out.write(new Effects.Write.CutWitness(upTo, state.configuration()));
        state.out.reached(CoverageMarker.WITNESS_TRIMMED);
    }

    void onLearn(MemberId from, Message.Learn learn) {
        Ledger ledger = state.ledger;
        List<Entry> entries = learn.entries();
        if (entries.isEmpty() || entries.get(0).slot() > ledger.chosen() + 1) return;
        long before = ledger.chosen();
        for (Entry entry : entries) {
            if (entry.slot() <= ledger.chosen()) continue;
            ledger.accept(entry, 0);
            ledger.choose(entry.slot());
        }
        if (ledger.chosen() == before) return;
        state.advanceHeld();
        if (ledger.chosen() < learn.chosen()) state.out.send(from, new Message.Fetch(ledger.chosen() + 1));
        else if (state.leader.equals(Optional.of(from)))
            state.out.send(from, new Message.Missing(state.current, lastSeq, state.held + 1));
    }

    void onFetch(MemberId from, Message.Fetch fetch) {
        long chosen = state.ledger.chosen();
        if (fetch.from() < 1 || fetch.from() > chosen) return;
        if (fetch.from() < state.ledger.first()) state.out.fact(new Fact.CatchUpWanted(from, fetch.from()));
        else state.out.send(from, new Message.Learn(state.ledger.page(fetch.from(), chosen), chosen));
    }
}

package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.quorum.Configuration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The state that all roles of one member share. */
final class MemberState {
    final CoreOptions options;
    final MemberId self;
    final Outbox out;
    final Ledger ledger;
    private final RandomGenerator jitter;

    /** The last tick's time; meaningless before the first. */
    long now;

    PaxosRole role = PaxosRole.FOLLOWER;
    Optional<MemberId> leader = Optional.empty();
    /** The tick time of the last message from a leader. */
    long leaderHeard;
    /** The tick time at which the election timeout or the current election attempt expires. */
    long deadline;

    /** The highest promised ballot. Lower ones are rejected. */
    Ballot promised;
    /**
     * Whether the promise was derived from log entries only. It must then be written, because recovery ignores entries
     * once they are chosen.
     */
    final boolean promiseUnwritten;
    /** The ballot {@link #held} is about. */
    Ballot current = Ballot.ZERO;
    /** Each slot up to it is held with a value that is chosen or was accepted in {@link #current}. */
    long held;

    /** The highest round seen so far. */
    long seenRound;

    /** The slot up to which this member has a durable snapshot, as far as it has learned since it started. */
    long settled;
    /** The slot up to which every voter with state has a snapshot, according to the leader; 0 without witnesses. */
    long trim;

    boolean damaged;
    boolean resigned;

    MemberState(CoreOptions options, Recovered recovered, RandomGenerator jitter) {
        this.options = options;
        this.self = options.self();
        this.out = new Outbox();
        this.ledger = new Ledger(options, out, recovered);
        this.jitter = jitter;
        this.held = recovered.chosen();
        this.damaged = recovered.damaged();
        this.promised = recovered.promised();
        for (Entry entry : recovered.tail()) if (entry.ballot().round() > promised.round()) promised = entry.ballot();
        this.promiseUnwritten = !promised.equals(recovered.promised());
        this.seenRound = promised.round();
    }

    Configuration configuration() {
        return ledger.configuration();
    }

    /** Whether this member may stand for election. */
    boolean eligible() {
        return !damaged
                && !resigned
                && configuration().isVoter(self)
                && !configuration().isWitness(self);
    }

    SortedSet<MemberId> otherVoters() {
        SortedSet<MemberId> others = new TreeSet<>(configuration().voters());
        others.remove(self);
        return others;
    }

    /** Returns a random duration between {@code millis} and twice that. */
    long addJitter(long millis) {
        return millis + jitter.nextLong(millis);
    }

    void observeRound(Ballot ballot) {
        seenRound = Math.max(seenRound, ballot.round());
    }

    /** Promises to reject all ballots below {@code ballot}. */
    void promise(Ballot ballot) {
        promised = ballot;
        observeRound(ballot);
        out.write(new Effects.Write.SetPromised(ballot));
    }

    /** Switches to {@code ballot}, and recomputes {@link #held} for it. */
    void count(Ballot ballot) {
        if (!current.equals(ballot)) {
            current = ballot;
            held = ledger.chosen();
        }
        advanceHeld();
    }

    /** Advances {@link #held} over the chosen slots, and over following entries of the current ballot. */
    void advanceHeld() {
        held = Math.max(held, ledger.chosen());
        while (!current.equals(Ballot.ZERO) && ledger.ballotAt(held + 1).equals(current)) held++;
    }
}

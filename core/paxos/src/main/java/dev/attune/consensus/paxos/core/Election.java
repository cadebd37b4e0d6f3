package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.message.Message;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The probe (pre-vote) and the proposer's phase 1. A probe first asks whether a quorum has lost its leader too. It
 * changes no state, so a partitioned member cannot depose a leader. One prepare then covers all open slots.
 *
 * <p>A proposer merges only the promises of acceptors that know no more chosen slots than it does. From any other
 * acceptor, it first fetches the chosen entries. Otherwise it might propose at a slot whose chosen value the acceptors
 * have already compacted.
 */
final class Election {
    private final MemberState state;
    private final SortedSet<MemberId> granted = new TreeSet<>();
    private final SortedMap<MemberId, Pages> promises = new TreeMap<>();
    // The value of the highest ballot for each slot that any promise names.
    private final TreeMap<Long, Entry> merged = new TreeMap<>();

    private Ballot ballot = Ballot.ZERO;
    private boolean collecting;
    private long from;
    // The step with which this member's own promise is written; 0 once that is durable.
    private long ownPromiseStep;
    private long lastRequestTime;
    private @Nullable MemberId catchUpSource;
    private long catchUpSourceChosen;

    Election(MemberState state) {
        this.state = state;
    }

    /** The progress of one acceptor's paginated promise. */
    private static final class Pages {
        private long next;
        private boolean complete;
    }

    Ballot ballot() {
        return ballot;
    }

    /** Whether promises are being collected. */
    boolean collecting() {
        return state.role == PaxosRole.PREPARING && collecting;
    }

    /** Asks the voters whether they would support an election. Returns true if this member's own vote is enough. */
    boolean probe() {
        state.role = PaxosRole.PROBING;
        state.leader = java.util.Optional.empty();
        collecting = false;
        granted.clear();
        granted.add(state.self);
        state.deadline = state.now + state.addJitter(Math.max(1, state.options.electionMillis() / 2));
        if (state.configuration().quorums().phase1(granted)) return true;
        sendProbes();
        return false;
    }

    private void sendProbes() {
        lastRequestTime = state.now;
        Ballot next = new Ballot(state.seenRound + 1, state.self.value());
        for (MemberId voter : state.otherVoters())
            if (!granted.contains(voter)) state.out.send(voter, new Message.Probe(next));
    }

    void onProbe(MemberId prober, Message.Probe probe) {
        boolean leaderLives = state.role == PaxosRole.LEADER
                || state.role == PaxosRole.PREPARING
                || state.now - state.leaderHeard < state.options.electionMillis();
        boolean welcome = !leaderLives && !state.damaged;
        if (!welcome) state.out.reached(CoverageMarker.PROBE_DENIED);
        state.out.send(prober, new Message.ProbeReply(probe.next(), welcome, state.promised, state.ledger.chosen()));
    }

    /** Sends this member's promise and chosen slot to the voters, as an unsolicited probe reply. */
    void notifyVoters() {
        Message notice = new Message.ProbeReply(Ballot.ZERO, false, state.promised, state.ledger.chosen());
        for (MemberId voter : state.otherVoters()) state.out.send(voter, notice);
    }

    /** Handles a probe reply. Returns true once a quorum supports the election. */
    boolean onProbeReply(MemberId voter, Message.ProbeReply reply) {
        state.observeRound(reply.promised());
        boolean probing = state.role == PaxosRole.PROBING;
        boolean missesLeader = probing || (state.role == PaxosRole.FOLLOWER && state.leader.isEmpty());
        if (missesLeader && reply.chosen() > state.ledger.chosen()) {
            // The missing entries may include a membership change, without which this member would wait for votes
            // forever. The voters may differ after such a change, and only this promise tells them which rounds are
            // taken.
            state.out.reached(probing ? CoverageMarker.PROBER_LEARNT : CoverageMarker.TOLD_BY_AN_ONLOOKER);
            if (reply.promised().compareTo(state.promised) > 0) state.promise(reply.promised());
            state.out.send(voter, new Message.Fetch(state.ledger.chosen() + 1));
        }
        if (!probing || !state.eligible() || !reply.granted()) return false;
        granted.add(voter);
        return state.configuration().quorums().phase1(granted);
    }

    /** Takes a new ballot and begins phase 1. */
    void prepare() {
        ballot = new Ballot(state.seenRound + 1, state.self.value());
        state.promise(ballot);
        ownPromiseStep = state.out.step();
        state.role = PaxosRole.PREPARING;
        state.leader = java.util.Optional.empty();
        state.deadline = state.now + state.addJitter(state.options.electionMillis());
        begin();
        // Once another member knows the ballot, it must never be reused, even after a crash.
        for (MemberId voter : state.otherVoters()) state.out.sendOnceDurable(voter, new Message.Prepare(ballot, from));
    }

    /** Repeats phase 1 with the same ballot, from the first unchosen slot and under the active configuration. */
    void prepareAgain() {
        begin();
        sendRequests();
    }

    private void begin() {
        collecting = true;
        from = state.ledger.chosen() + 1;
        promises.clear();
        merged.clear();
        catchUpSource = null;
        catchUpSourceChosen = 0;
        lastRequestTime = state.now;
    }

    private void sendRequests() {
        lastRequestTime = state.now;
        if (ownPromiseStep != 0) return;
        for (MemberId voter : state.otherVoters()) {
            Pages pages = promises.get(voter);
            if (pages == null) state.out.send(voter, new Message.Prepare(ballot, from));
            else if (!pages.complete) state.out.send(voter, new Message.Prepare(ballot, pages.next));
        }
        if (catchUpSource != null) state.out.send(catchUpSource, new Message.Fetch(state.ledger.chosen() + 1));
    }

    /** Repeats a probe or a prepare, which may have been lost. */
    void tick() {
        if (state.now - lastRequestTime < state.options.heartbeatMillis()) return;
        if (collecting()) sendRequests();
        else if (state.role == PaxosRole.PROBING) sendProbes();
    }

    void onPersisted(long step) {
        if (ownPromiseStep != 0 && step >= ownPromiseStep) ownPromiseStep = 0;
    }

    void onPromise(MemberId voter, Message.Promise promise) {
        if (!collecting() || !promise.ballot().equals(ballot)) return;
        if (promise.chosen() >= from) {
            learnFrom(voter, promise.chosen());
            return;
        }
        Pages pages = promises.computeIfAbsent(voter, unused -> {
            Pages fresh = new Pages();
            fresh.next = from;
            return fresh;
        });
        if (pages.complete || promise.from() != pages.next) return;
        for (Entry entry : promise.entries())
            merged.merge(entry.slot(), entry, (a, b) -> a.ballot().compareTo(b.ballot()) >= 0 ? a : b);
        pages.next += promise.entries().size();
        pages.complete = pages.next > promise.last();
        if (pages.complete || promise.entries().isEmpty()) return;
        state.out.reached(CoverageMarker.PROMISE_PAGED);
        state.out.send(voter, new Message.Prepare(ballot, pages.next));
    }

    private void learnFrom(MemberId voter, long chosen) {
        if (chosen <= catchUpSourceChosen && catchUpSource != null) return;
        state.out.reached(CoverageMarker.PROPOSER_LEARNT_FIRST);
        catchUpSource = voter;
        catchUpSourceChosen = chosen;
        state.out.send(voter, new Message.Fetch(state.ledger.chosen() + 1));
    }

    /** Call this when more slots are chosen. Restarts phase 1 once all reported chosen entries have been learned. */
    void onLearnt() {
        if (collecting() && state.ledger.chosen() >= Math.max(from, catchUpSourceChosen)) prepareAgain();
    }

    /** Returns whether a quorum has sent complete promises. */
    boolean won() {
        if (!collecting() || ownPromiseStep != 0 || state.ledger.chosen() >= from) return false;
        SortedSet<MemberId> complete = new TreeSet<>();
        complete.add(state.self);
        for (Map.Entry<MemberId, Pages> each : promises.entrySet())
            if (each.getValue().complete) complete.add(each.getKey());
        return state.configuration().quorums().phase1(complete);
    }

    /**
     * Accepts locally, in this member's ballot, every value that may have been chosen. Stops at an undecided
     * configuration, because later slots need a phase 1 under that configuration.
     *
     * @return the slot of that configuration; 0 if there is none
     */
    long proposeAgain() {
        collecting = false;
        Ledger ledger = state.ledger;
        long end = Math.max(merged.isEmpty() ? 0 : merged.lastKey(), ledger.last());
        state.current = ballot;
        state.held = ledger.chosen();
        for (long slot = from; slot <= end; slot++) {
            Entry value = value(slot);
            ledger.accept(value.in(ballot), 0);
            state.held = slot;
            if (ConfigurationChain.changeBy(value, ledger.configuration()).isPresent()) return slot;
        }
        return 0;
    }

    private Entry value(long slot) {
        Entry highestPromised = merged.get(slot);
        Entry own = slot <= state.ledger.last() ? state.ledger.get(slot) : null;
        boolean ownIsNewer =
                highestPromised == null || (own != null && own.ballot().compareTo(highestPromised.ballot()) > 0);
        Entry value = ownIsNewer ? own : highestPromised;
        // Each acceptor's entries begin at the first open slot and have no gap, so the longest names every slot.
        if (value == null) throw new IllegalStateException("slot " + slot + " lies before " + merged.keySet());
        state.out.reached(CoverageMarker.VALUE_PROPOSED_AGAIN);
        return value;
    }
}

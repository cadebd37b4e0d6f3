package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.consensus.paxos.quorum.Configuration;
import dev.attune.model.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One member of a Multi-Paxos group, as a pure state machine: {@link #step} takes an input and returns the writes and
 * messages that the host must perform. Not thread-safe.
 *
 * <h2>Design</h2>
 *
 * <p>The log is a sequence of slots, and each slot is one instance of Paxos. A member takes these steps to lead:
 *
 * <ol>
 *   <li><b>Probe</b> ({@link Election}). It asks whether a quorum misses the leader too. Like Raft's pre-vote, this
 *       changes no state, so a member that was partitioned away cannot depose a working leader.
 *   <li><b>Prepare</b> (phase 1). It takes a ballot of a new round. One prepare covers all slots that are not known
 *       to be chosen. A member that is behind first fetches the chosen entries, which acceptors may have compacted.
 *   <li><b>Accept</b> (phase 2, {@link Leadership}). For each open slot it proposes the value of the highest ballot
 *       in the promises, and then a no-op. It leads once that no-op is chosen, and pipelines proposals up to a window.
 * </ol>
 *
 * <p>Three restrictions simplify textbook Paxos. An {@link Acceptor} accepts entries only in slot order, so the log
 * has no gaps and one number acknowledges a prefix. An acceptor obeys one ballot per round, so a round has at most one
 * leader, like a Raft term. A membership change is a stop sign: nothing is proposed after it until it is chosen.
 *
 * <p>Safety depends on four rules, none of which uses a clock: a promise or an acceptance is sent only once it is
 * durable; a ballot is never taken twice; a new leader proposes the values of the highest ballots again; and every
 * phase 1 quorum intersects every phase 2 quorum. A member that lost data does not vote until {@link Repair} has
 * recovered what it may have promised. Before a linearizable read, {@link ReadRounds} confirms the leadership.
 *
 * <p>Time only decides when elections start: after a randomized timeout, or within two heartbeats after the connection
 * to the leader has closed or a vote was split.
 */
public final class PaxosCore {
    private final MemberState state;
    private final Acceptor acceptor;
    private final Election election;
    private final Repair repair;
    private final FollowerReads followerReads;
    private @Nullable Leadership leadership;
    private boolean started;
    private Fact.RoleChanged reportedRole;

    /**
     * @param jitter randomizes election timeouts; the core's only source of randomness
     */
    public PaxosCore(CoreOptions options, Recovered recovered, RandomGenerator jitter) {
        state = new MemberState(options, recovered, jitter);
        acceptor = new Acceptor(state, this::stepDown);
        election = new Election(state);
        repair = new Repair(state, recovered.nonce());
        followerReads = new FollowerReads(state, recovered.nonce());
        reportedRole = new Fact.RoleChanged(state.role, state.promised, state.leader);
    }

    /** Processes one input and returns its effects. The first input must be a tick, which starts the timers. */
    public Effects step(Input input) {
        state.out.begin();
        long chosenBefore = state.ledger.chosen();
        if (input instanceof Input.Tick tick) tick(tick.nowMillis());
        else if (input instanceof Input.Received received) received(received.from(), received.message());
        else if (input instanceof Input.Proposed proposed) proposed(proposed);
        else if (input instanceof Input.Persisted persisted) persisted(persisted.step());
        else if (input instanceof Input.ReadRequested read) read(read.id());
        else if (input instanceof Input.Disconnected disconnected) disconnected(disconnected.member());
        else if (input instanceof Input.SnapshotTaken taken) snapshotTaken(taken);
        else if (input instanceof Input.SnapshotInstalled installed) snapshotInstalled(installed);
        else if (input instanceof Input.SnapshotSkipped skipped) snapshotSkipped(skipped);
        else requested(input);
        settle(chosenBefore);
        state.ledger.writeChosen(input instanceof Input.Tick);
        reportRole();
        return state.out.end();
    }

    /** Advances the election, the leadership and the repair after an input. */
    private void settle(long chosenBefore) {
        if (state.ledger.chosen() > chosenBefore) election.onLearnt();
        if (election.collecting() && !state.eligible()) stepDown();
        // Each iteration completes a phase 1. Only a membership change requires another.
        while (election.won()) lead();
        if (leadership != null) advance(leadership);
        while (election.won()) lead();
        if (state.damaged) repair.check();
    }

    private void lead() {
        long start = state.ledger.chosen() + 1;
        long stop = election.proposeAgain();
        Leadership begun = new Leadership(state, election.ballot(), start, stop);
        leadership = begun;
        advance(begun);
    }

    private void advance(Leadership present) {
        switch (present.advance()) {
            case GO_ON -> {}
            case PREPARE_AGAIN -> {
                present.end();
                leadership = null;
                state.out.reached(CoverageMarker.PHASE1_REPEATED_FOR_CONFIGURATION);
                election.prepareAgain();
            }
            case LEAVE -> stepDown();
        }
    }

    private void reportRole() {
        Fact.RoleChanged now = new Fact.RoleChanged(state.role, state.promised, state.leader);
        if (now.equals(reportedRole)) return;
        if (!now.leader().equals(reportedRole.leader())) followerReads.refuseAll();
        reportedRole = now;
        state.out.fact(now);
    }

    private void stepDown() {
        Leadership ended = leadership;
        leadership = null;
        if (ended != null) ended.end();
        if (state.role == PaxosRole.FOLLOWER) return;
        state.role = PaxosRole.FOLLOWER;
        state.leader = Optional.empty();
        state.deadline = state.now + state.addJitter(state.options.electionMillis());
    }

    private void tick(long nowMillis) {
        state.now = Math.max(state.now, nowMillis);
        if (!started) start();
        if (leadership != null) {
            if (!leadership.tick()) stepDown();
        } else if (state.now >= state.deadline) {
            electionTimedOut();
        }
        election.tick();
        repair.tick();
        followerReads.tick();
    }

    private void start() {
        started = true;
        if (state.promiseUnwritten) state.promise(state.promised);
        // A leader may exist. A starting member must not help to depose it before its heartbeat can arrive.
        state.leaderHeard = state.now;
        state.deadline = state.now + state.addJitter(state.options.electionMillis());
        boolean alone = state.configuration().quorums().phase1(List.of(state.self));
        if (alone) state.deadline = state.now;
    }

    private void electionTimedOut() {
        stepDown();
        state.leader = Optional.empty();
        if (!state.eligible()) waitForOthers();
        else if (election.probe()) election.prepare();
    }

    /**
     * Handles the election timeout of a member that may not be a candidate. It may have been removed, and have crashed
     * before the remaining members learned of that. It is then the only one that can notify them.
     */
    private void waitForOthers() {
        state.deadline = state.now + state.addJitter(state.options.electionMillis());
        if (!state.damaged && state.ledger.chosen() > 0) election.notifyVoters();
    }

    private void persisted(long step) {
        election.onPersisted(step);
        if (leadership != null) leadership.onPersisted(step);
    }

    private void received(MemberId from, Message message) {
        if (from.equals(state.self) || !isBallotOwner(from, message)) return;
        if (message instanceof Message.Accept accept) acceptor.onAccept(from, accept);
        else if (message instanceof Message.Prepare prepare) acceptor.onPrepare(from, prepare);
        else if (message instanceof Message.Learn learn) acceptor.onLearn(from, learn);
        else if (message instanceof Message.Fetch fetch) fetch(from, fetch);
        else if (message instanceof Message.Probe probe) election.onProbe(from, probe);
        else if (message instanceof Message.Promise promise) election.onPromise(from, promise);
        else if (message instanceof Message.RepairAsk ask) repair.onAsk(from, ask);
        else if (message instanceof Message.RepairAnswer answer) repair.onAnswer(from, answer);
        else if (message instanceof Message.ReadAnswer answer) followerReads.onAnswer(answer);
        else if (message instanceof Message.Nack nack) nack(nack);
        else if (message instanceof Message.TakeOver take) takeOver(take);
        else if (message instanceof Message.ProbeReply reply) {
            if (election.onProbeReply(from, reply)) election.prepare();
        } else if (message instanceof Message.ReadAsk ask) readFor(from, ask);
        else if (leadership != null) toLeader(leadership, from, message);
    }

    private void fetch(MemberId from, Message.Fetch fetch) {
        acceptor.onFetch(from, fetch);
        if (leadership != null && state.role == PaxosRole.LEADER) leadership.fillTo(fetch.from());
    }

    /** Returns whether the sender owns the ballot that its message proposes in. */
    private static boolean isBallotOwner(MemberId from, Message message) {
        Ballot named = null;
        if (message instanceof Message.Accept accept) named = accept.ballot();
        else if (message instanceof Message.Prepare prepare) named = prepare.ballot();
        else if (message instanceof Message.TakeOver take) named = take.ballot();
        return named == null || named.owner().equals(from.value());
    }

    private static void toLeader(Leadership leading, MemberId from, Message message) {
        if (message instanceof Message.Accepted accepted) leading.onAccepted(from, accepted);
        else if (message instanceof Message.Heard heard) leading.onHeard(from, heard);
        else if (message instanceof Message.Missing missing) leading.onMissing(from, missing);
    }

    private void nack(Message.Nack nack) {
        state.observeRound(nack.promised());
        boolean mine = state.role != PaxosRole.FOLLOWER
                && state.role != PaxosRole.PROBING
                && nack.refused().equals(election.ballot());
        if (!mine) return;
        state.out.reached(CoverageMarker.LEADER_REFUSED);
        stepDown();
        // Two members took the same round and refuse each other. Only one retries early, so they cannot collide again.
        boolean splitVote = nack.promised().round() == nack.refused().round();
        if (splitVote && nack.refused().compareTo(nack.promised()) > 0)
            state.deadline = state.now + state.addJitter(state.options.heartbeatMillis());
    }

    private void takeOver(Message.TakeOver take) {
        if (!take.ballot().equals(state.promised) || !state.eligible() || state.role != PaxosRole.FOLLOWER) return;
        election.prepare();
    }

    private void proposed(Input.Proposed proposed) {
        if (leadership != null && state.role == PaxosRole.LEADER) leadership.propose(proposed.proposals());
        else
            for (Input.Proposal proposal : proposed.proposals())
                state.out.fact(new Fact.ProposalRefused(proposal.id()));
    }

    private void read(long id) {
        if (leadership != null && state.role == PaxosRole.LEADER) leadership.read(id, Optional.empty());
        else if (state.role == PaxosRole.FOLLOWER && state.leader.isPresent())
            followerReads.ask(id, state.leader.get());
        else state.out.fact(new Fact.ReadRefused(id));
    }

    private void readFor(MemberId from, Message.ReadAsk ask) {
        if (leadership != null && state.role == PaxosRole.LEADER) leadership.read(ask.id(), Optional.of(from));
        else state.out.send(from, new Message.ReadAnswer(ask.id(), -1));
    }

    private void requested(Input input) {
        Leadership leading = state.role == PaxosRole.LEADER ? leadership : null;
        String refusal = "member " + state.self + " does not lead";
        if (input instanceof Input.ChangeRequested change) {
            if (leading != null) leading.change(change.id(), change.change());
            else state.out.fact(new Fact.ChangeRefused(change.id(), ErrorCode.NOT_LEADER, refusal));
        } else if (input instanceof Input.TransferRequested transfer) {
            if (leading != null) leading.transfer(transfer.id(), transfer.to());
            else state.out.fact(new Fact.TransferRefused(transfer.id(), ErrorCode.NOT_LEADER, refusal));
        } else if (input instanceof Input.Resigned) {
            state.resigned = true;
            if (leadership != null) leadership.resign();
            stepDown();
        }
    }

    private void disconnected(MemberId member) {
        // Without a leader, this member waits for the owner of its promise, whose last prepare has restarted the
        // timeout.
        String awaited = state.leader.map(MemberId::value).orElse(state.promised.owner());
        if (state.role != PaxosRole.FOLLOWER || !awaited.equals(member.value())) return;
        state.leader = Optional.empty();
        state.leaderHeard = state.now - state.options.electionMillis();
        long soon = state.now + state.addJitter(state.options.heartbeatMillis());
        state.deadline = Math.min(state.deadline, soon);
    }

    private void snapshotTaken(Input.SnapshotTaken taken) {
        state.settled = Math.max(state.settled, taken.slot());
        long through = Math.min(taken.cutThrough(), Math.min(taken.slot(), state.ledger.chosen()));
        // A witness cannot catch up from a snapshot, and would have to discard entries that another voter may lack.
        if (!state.configuration().witnesses().isEmpty()) through = Math.min(through, state.trim);
        if (through > 0) state.ledger.cut(through);
    }

    private void snapshotInstalled(Input.SnapshotInstalled installed) {
        state.settled = Math.max(state.settled, installed.slot());
        if (installed.slot() <= state.ledger.chosen()) return;
        state.ledger.install(installed.slot(), installed.configuration(), new Effects.Write.CutHead(installed.slot()));
        state.advanceHeld();
    }

    private void snapshotSkipped(Input.SnapshotSkipped skipped) {
        long slot = skipped.slot();
        if (slot <= state.ledger.chosen()) return;
        Configuration configuration = skipped.configuration();
        state.ledger.install(slot, configuration, new Effects.Write.CutWitness(slot, configuration));
        state.advanceHeld();
        repair.skippedTo(slot);
    }

    /** Returns the configuration that is active for the next slot. */
    public Configuration configuration() {
        return state.configuration();
    }

    public PaxosRole role() {
        return state.role;
    }

    /** Returns the known leader, which may be this member. */
    public Optional<MemberId> leader() {
        return state.leader;
    }

    /** The highest ballot promised. */
    public Ballot promised() {
        return state.promised;
    }

    /** Returns the slot up to which all slots are chosen. */
    public long chosen() {
        return state.ledger.chosen();
    }

    /** The highest slot with an entry, of whatever ballot. */
    public long last() {
        return state.ledger.last();
    }

    /** Whether this member may not vote until it is repaired. */
    public boolean damaged() {
        return state.damaged;
    }

    /** Whether {@link Input.Proposed} would be accepted at this moment. */
    public boolean leads() {
        return state.role == PaxosRole.LEADER;
    }
}

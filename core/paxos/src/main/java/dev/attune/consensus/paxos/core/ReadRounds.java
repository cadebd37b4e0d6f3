package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.consensus.paxos.quorum.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Linearizable reads on the leader. In a round, a set of members that intersects every phase 1 quorum confirms that it
 * has promised no higher ballot. No other leader can then have chosen a value before the round began (G2), and no clock
 * is needed (G3). Reads that arrive during a round share the next one, never the current one.
 */
final class ReadRounds {
    private final MemberState state;
    private final Replication replication;
    private List<Read> waiting = new ArrayList<>();
    private List<Read> running = new ArrayList<>();
    private Configuration configuration;
    private long seq;
    private long slot;

    /**
     * @param asker the follower that requested the read; empty for a local read
     */
    private record Read(long id, Optional<MemberId> asker) {}

    ReadRounds(MemberState state, Replication replication) {
        this.state = state;
        this.replication = replication;
        this.configuration = state.configuration();
    }

    void ask(long id, Optional<MemberId> asker) {
        waiting.add(new Read(id, asker));
        if (running.isEmpty()) begin();
    }

    private void begin() {
        running = waiting;
        waiting = new ArrayList<>();
        configuration = state.configuration();
        slot = state.ledger.chosen();
        seq = replication.seq() + 1;
        if (!isConfirmed()) replication.confirm();
        check();
    }

    /** Restarts the round under the active configuration, because removed members may never confirm. */
    private void restartRound() {
        List<Read> all = new ArrayList<>(running);
        all.addAll(waiting);
        waiting = all;
        begin();
    }

    private boolean isConfirmed() {
        return configuration.quorums().meetsEveryPhase1(replication.confirmed(seq));
    }

    /** To be called when a follower confirmed. */
    void check() {
        if (!running.isEmpty()
                && configuration.number() != state.configuration().number()) restartRound();
        while (!running.isEmpty() && isConfirmed()) {
            List<Read> done = running;
            running = new ArrayList<>();
            for (Read read : done) answer(read, slot);
            if (!waiting.isEmpty()) begin();
        }
    }

    private void answer(Read read, long confirmed) {
        if (read.asker.isPresent()) {
            if (confirmed >= 0) state.out.reached(CoverageMarker.FOLLOWER_READ_CONFIRMED);
            state.out.send(read.asker.get(), new Message.ReadAnswer(read.id, confirmed));
        } else {
            state.out.fact(confirmed >= 0 ? new Fact.ReadReady(read.id, confirmed) : new Fact.ReadRefused(read.id));
        }
    }

    /** Refuses all pending reads when this member steps down. */
    void refuseAll() {
        if (!running.isEmpty() || !waiting.isEmpty()) state.out.reached(CoverageMarker.READ_DROPPED);
        for (Read read : running) answer(read, -1);
        for (Read read : waiting) answer(read, -1);
        running = new ArrayList<>();
        waiting = new ArrayList<>();
    }
}

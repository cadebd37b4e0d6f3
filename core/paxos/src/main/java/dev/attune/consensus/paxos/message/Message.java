package dev.attune.consensus.paxos.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that members exchange. Slots are inclusive: {@code chosen} means that every slot up to it is chosen, and
 * {@code held} that the sender has all entries up to it. Lists may be shared, and are never modified.
 */
public sealed interface Message {
    /**
     * Returns this message without its entries, for a member whose disk or apply backlog is full; null if nothing
     * remains. The member still learns the leader and the chosen slot. The sender treats the entries as lost, and
     * resends them once they are reported missing.
     */
    default @Nullable Message withoutEntries() {
        return this;
    }

    /** Asks a voter whether it would promise {@code next} (pre-vote). Changes no state at the receiver. */
    record Probe(Ballot next) implements Message {}

    /**
     * The response to {@link Probe}.
     *
     * @param promised the highest ballot the sender has promised
     * @param chosen the sender's chosen watermark
     */
    record ProbeReply(Ballot next, boolean granted, Ballot promised, long chosen) implements Message {}

    /** Phase 1a, once for all slots from {@code from} on. */
    record Prepare(Ballot ballot, long from) implements Message {}

    /**
     * Phase 1b: the sender will reject all ballots below {@code ballot}. Sent once that promise is durable.
     *
     * @param from the slot from the request
     * @param chosen the sender's chosen watermark; if it is at least {@code from}, there are no entries, and the
     *     proposer must first fetch the chosen ones
     * @param last the last slot at which the sender has accepted an entry
     * @param entries the accepted entries from {@code from} on, without gaps; if they end before {@code last}, the
     *     proposer requests the rest
     */
    record Promise(Ballot ballot, long from, long chosen, long last, List<Entry> entries) implements Message {}

    /**
     * Phase 2a, and the leader's heartbeat when it has no entries.
     *
     * @param seq increases with each such message from this leader
     * @param first slot of the first entry, or the slot after the last one sent; the receiver must hold all earlier
     *     ones
     * @param chosen the leader's chosen watermark
     * @param trim the slot up to which every voter with state has a snapshot, so that a witness may compact its log; 0
     *     without witnesses
     * @param confirm whether the sender wants a {@link Heard} at once
     * @param entries consecutive, all of {@code ballot}
     */
    record Accept(Ballot ballot, long seq, long first, long chosen, long trim, boolean confirm, List<Entry> entries)
            implements Message {
        @Override
        public Message withoutEntries() {
            // Start at slot 1, so that the receiver reports no gap meanwhile.
            return new Accept(ballot, seq, 1, chosen, trim, confirm, List.of());
        }
    }

    /**
     * Phase 2b, cumulative: the sender durably holds all entries up to {@code held}, each chosen or accepted in this
     * ballot.
     *
     * @param settled the slot up to which the sender has a durable snapshot of the state
     * @param vote whether this counts toward a quorum; false while the sender is under repair
     */
    record Accepted(Ballot ballot, long held, long settled, boolean vote) implements Message {}

    /** At the time of {@code Accept} number {@code seq} the sender had promised nothing above its ballot. */
    record Heard(Ballot ballot, long seq) implements Message {}

    /** {@code Accept} number {@code seq} came too early: the sender needs {@code expected} first. */
    record Missing(Ballot ballot, long seq, long expected) implements Message {}

    /** The sender has promised {@code promised} and therefore rejects {@code refused}. */
    record Nack(Ballot refused, Ballot promised) implements Message {}

    /**
     * Requests chosen entries from {@code from} on. A leader whose log ends earlier fills it up to that slot with
     * no-ops, which a member under repair waits for.
     */
    record Fetch(long from) implements Message {}

    /**
     * Chosen entries, from the sender's log or memory.
     *
     * @param entries consecutive, all chosen, each with the ballot in which the sender holds it
     * @param chosen the sender's chosen watermark
     */
    record Learn(List<Entry> entries, long chosen) implements Message {
        @Override
        public @Nullable Message withoutEntries() {
            return null;
        }
    }

    /** A follower's request to the leader for a read barrier. */
    record ReadAsk(long id) implements Message {}

    /**
     * The answer to {@link ReadAsk}.
     *
     * @param slot to be applied before reading; negative when the sender could not confirm that it leads
     */
    record ReadAnswer(long id, long slot) implements Message {}

    /** The leader of {@code ballot} transfers leadership: the receiver starts an election at once. */
    record TakeOver(Ballot ballot) implements Message {}

    /** A voter that has lost data asks what it may have helped to decide. */
    record RepairAsk(long nonce) implements Message {}

    /**
     * The response to {@link RepairAsk}, from a voter whose data is intact.
     *
     * @param promised the sender's durable promise
     * @param last the last slot at which the sender has accepted an entry
     * @param chosen the sender's durable chosen watermark
     */
    record RepairAnswer(long nonce, Ballot promised, long last, long chosen) implements Message {}
}

package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.consensus.paxos.quorum.Configuration;
import java.util.List;

/**
 * The actions that a host must perform after one step. Order matters within each list. Between the lists, these rules
 * apply:
 *
 * <ul>
 *   <li>{@code writes} are appended to the log after those of all earlier steps. Once they and all earlier ones are
 *       durable, the host sends {@code sendOnceDurable} and steps {@link Input.Persisted}, which may cover many steps.
 *       A step without writes is durable as soon as all earlier ones are. A crash may lose all unsynced writes, or
 *       leave only a prefix of them.
 *   <li>{@code sendNow} may be sent at once. Any message may be lost.
 *   <li>{@code chosen} is applied in order, and need not wait for the local writes.
 * </ul>
 *
 * @param step the number of the step, from 1
 */
public record Effects(
        long step,
        List<Write> writes,
        List<Outgoing> sendNow,
        List<Outgoing> sendOnceDurable,
        List<Chosen> chosen,
        List<Fact> facts) {
    /** A message to a member. */
    public record Outgoing(MemberId to, Message message) {}

    /**
     * A chosen entry. Each is returned once, in slot order, without gaps except for slots that a snapshot covers.
     *
     * @param proposal the id of this member's proposal for it; otherwise 0
     */
    public record Chosen(Entry entry, long proposal) {}

    /** A change to durable state. */
    public sealed interface Write {
        /** An accepted entry; replaces one at the same slot, later ones stay. Slots never leave a gap. */
        record Append(Entry entry) implements Write {}

        /** The acceptor's promise to reject all lower ballots. */
        record SetPromised(Ballot ballot) implements Write {}

        /**
         * The chosen watermark, which avoids learning entries again after a restart.
         *
         * @param change whether it covers a membership change that the previous watermark did not, in which case later
         *     acknowledgements depend on it. Otherwise it may be lost, and needs no fsync of its own
         */
        record SetChosen(long slot, boolean change) implements Write {
            /** Returns true if nothing depends on this write being durable. */
            public boolean mayBeLost() {
                return !change;
            }
        }

        /**
         * Compacts the log up to {@code slot}. Those slots are chosen and in a snapshot. The log may end before {@code
         * slot}.
         */
        record CutHead(long slot) implements Write {}

        /**
         * Compacts the log of a witness, which has no snapshots, and records where the log now starts. All slots up to
         * {@code slot} are chosen, and the members with state no longer need them from the witness.
         *
         * @param configuration the configuration that is active after {@code slot}
         */
        record CutWitness(long slot, Configuration configuration) implements Write {}

        /** Records that the repair is complete, so that this member votes again, also after a restart. */
        record SetSound() implements Write {}
    }
}

package dev.attune.consensus.paxos.message;

/**
 * A value accepted at a slot.
 *
 * @param slot from 1
 * @param ballot in which it was accepted
 * @param value opaque; must not be modified afterwards
 */
public record Entry(long slot, Ballot ballot, Kind kind, byte[] value) {
    /** The kind of a value. The ordinals are stable on disk and on the wire. */
    public enum Kind {
        /** A no-op, with which a leader establishes what is chosen. */
        NOOP,
        /** A command for the state machine. */
        COMMAND,
        /** A {@link dev.attune.consensus.paxos.quorum.Configuration}, as {@link ConfigurationCodec} writes it. */
        CONFIGURATION
    }

    public Entry {
        if (slot < 1) throw new IllegalArgumentException("slot: " + slot + " (expected: >= 1)");
    }

    public static Entry noop(long slot, Ballot ballot) {
        return new Entry(slot, ballot, Kind.NOOP, new byte[0]);
    }

    /** Returns an entry with this slot and value in another ballot. */
    public Entry in(Ballot newBallot) {
        return ballot.equals(newBallot) ? this : new Entry(slot, newBallot, kind, value);
    }

    /** Returns the size that counts against byte limits. */
    public int bytes() {
        return value.length + 32;
    }
}

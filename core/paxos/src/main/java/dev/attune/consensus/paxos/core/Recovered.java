package dev.attune.consensus.paxos.core;

import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.quorum.Configuration;
import java.util.List;

/**
 * The durable state that a member reads at startup.
 *
 * @param promised the last {@link Effects.Write.SetPromised}; entries of higher ballots count as promises too
 * @param chosen the highest slot known to be chosen: the last {@link Effects.Write.SetChosen}, as far as the log has
 *     the entries, or the end of a durable snapshot if that is higher. Never use the state machine's applied index: its
 *     state may become durable before the entries do, and the core would then vouch for slots that are not on this
 *     member's disk. The host applies the entries up to this slot itself
 * @param configuration the configuration that is active after {@code chosen}; see {@link ConfigurationChain}
 * @param tail the entries after {@code chosen}, without gaps
 * @param damaged whether the member has lost some or all of the data that it wrote. It then follows, but does not vote
 *     until every other voter has reported what it may have helped to decide (G7)
 * @param nonce differs at each start; identifies responses to requests from before a restart
 */
public record Recovered(
        Ballot promised, long chosen, Configuration configuration, List<Entry> tail, boolean damaged, long nonce) {
    public Recovered {
        tail = List.copyOf(tail);
        for (int i = 0; i < tail.size(); i++)
            if (tail.get(i).slot() != chosen + 1 + i)
                throw new IllegalArgumentException(
                        "tail: slot " + tail.get(i).slot() + " (expected: " + (chosen + 1 + i) + ")");
    }

    /** A member that never ran before. */
    public static Recovered nothing(Configuration initial, long nonce) {
        return new Recovered(Ballot.ZERO, 0, initial, List.of(), false, nonce);
    }
}

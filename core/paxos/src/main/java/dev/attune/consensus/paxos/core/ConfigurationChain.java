package dev.attune.consensus.paxos.core;

import dev.attune.consensus.paxos.message.ConfigurationCodec;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.quorum.Configuration;
import java.util.Optional;

/**
 * Decides which configuration entries take effect: those whose number follows that of the active configuration. Any
 * other was proposed by a leader that did not know of a change, and must have no effect on any member.
 */
public final class ConfigurationChain {
    private ConfigurationChain() {}

    /** Returns the configuration that {@code entry} activates; empty if it activates none. */
    public static Optional<Configuration> changeBy(Entry entry, Configuration inForce) {
        if (entry.kind() != Entry.Kind.CONFIGURATION) return Optional.empty();
        Configuration next = ConfigurationCodec.decode(entry.value());
        return next.number() == inForce.number() + 1 ? Optional.of(next) : Optional.empty();
    }
}

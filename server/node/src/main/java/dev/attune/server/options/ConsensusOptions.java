package dev.attune.server.options;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.quorum.QuorumSystem;
import dev.attune.services.base.cluster.Placement;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The options of a node's consensus engine.
 *
 * @param electionTimeout how long to wait for an unresponsive leader
 * @param quorums the quorum system of a new cluster, the same on all nodes; empty for a majority. Paxos only
 * @param witnesses the nodes of a new cluster that vote and store no data, the same on all nodes, or the node that
 *     joins as a witness. Paxos only
 */
public record ConsensusOptions(
        Engine engine,
        Duration electionTimeout,
        Optional<QuorumSystem> quorums,
        SortedSet<MemberId> witnesses,
        Placement placement) {
    public ConsensusOptions {
        witnesses = Collections.unmodifiableSortedSet(new TreeSet<>(witnesses));
        if (!witnesses.isEmpty() && engine != Engine.PAXOS)
            throw new IllegalArgumentException("witnesses: " + witnesses + " (expected: none with " + engine + ")");
        if (quorums.isPresent() && engine != Engine.PAXOS)
            throw new IllegalArgumentException("quorums: " + quorums.get() + " (expected: none with " + engine + ")");
    }

    /** Creates options without witnesses. */
    public ConsensusOptions(Engine engine, Duration electionTimeout, Optional<QuorumSystem> quorums) {
        this(engine, electionTimeout, quorums, new TreeSet<>(), Placement.NONE);
    }

    /** Raft, and an election timeout of 1 s. */
    public static ConsensusOptions defaults() {
        return new ConsensusOptions(Engine.RAFT, Duration.ofSeconds(1), Optional.empty());
    }

    public ConsensusOptions withQuorums(QuorumSystem other) {
        return new ConsensusOptions(engine, electionTimeout, Optional.of(other), witnesses, placement);
    }
}

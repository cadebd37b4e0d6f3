package dev.attune.services.delivery.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.Bytes;
import dev.attune.rollout.write.VoterRoster;
import java.util.concurrent.CompletableFuture;

/** The other nodes, as a {@link Poll} reaches them. Thread-safe; never blocks. */
public interface VotePeers {
    /** Returns what this node knows of the voters of a scope. */
    VoterRoster readRoster(InstanceScope scope);

    VoterCensus census();

    /** Calls {@link LocalVoters#respond} on a node. Fails if the node does not respond in time. */
    CompletableFuture<Bytes> callVoters(String node, Bytes request);
}

package dev.attune.services.delivery;

import dev.attune.services.delivery.votes.LocalVoters;
import dev.attune.services.delivery.votes.VotePeers;

/** The product's delivery for tests in virtual time. A write that has to wait for its turn fails at once, and its caller retries. */
public final class ImpatientDelivery {
    private ImpatientDelivery() {}

    public static CheckedDelivery create(CheckedDelivery.Dependencies node, LocalVoters local, VotePeers peers) {
        return new CheckedDelivery(
                node,
                (parts, waiting) ->
                        new PolledVotes(local, peers, parts, node.memory().rollouts(), waiting),
                0);
    }
}

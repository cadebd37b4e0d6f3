package dev.attune.services.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.Bytes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The other nodes, as a {@link Poll} reaches them. Thread-safe; never blocks. */
public interface VotePeers {
    /** The peers of a single node. */
    VotePeers NONE = new VotePeers() {
        @Override
        public CompletableFuture<Map<String, Set<String>>> listServing(InstanceScope scope) {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Bytes> callVoters(String node, Bytes request) {
            return CompletableFuture.failedFuture(new IllegalStateException("no member " + node));
        }
    };

    /** Returns the other nodes that may serve instances of a scope, each with the applications that it has announced. */
    CompletableFuture<Map<String, Set<String>>> listServing(InstanceScope scope);

    /** Calls {@link LocalVoters#respond} on a node. Fails if the node does not respond in time. */
    CompletableFuture<Bytes> callVoters(String node, Bytes request);
}

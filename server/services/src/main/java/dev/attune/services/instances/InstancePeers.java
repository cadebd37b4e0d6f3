package dev.attune.services.instances;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.record.InstanceRef;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The other nodes, as {@link InstanceDirectory} reaches them. Thread-safe. */
public interface InstancePeers {
    /** The peers of a single node. */
    InstancePeers NONE = new InstancePeers() {
        @Override
        public Map<String, Boolean> listOthers() {
            return Map.of();
        }

        @Override
        public CompletableFuture<Bytes> call(String node, Bytes request) {
            return CompletableFuture.failedFuture(new AttuneException(ErrorCode.UNAVAILABLE, "no member " + node));
        }
    };

    /** Returns the other members of the cluster, and for each whether it is a read replica. */
    Map<String, Boolean> listOthers();

    /** Calls {@link InstanceDirectory#respond} on a node. Fails if the node does not respond in time. */
    CompletableFuture<Bytes> call(String node, Bytes request);

    /** Returns the instances of an environment that were recently told to stop, on all nodes that respond. That includes a node whose lease has ended with its last instance. Blocks. */
    default Set<InstanceRef> listDeparted(String environment) {
        return Set.of();
    }
}

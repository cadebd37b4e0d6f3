package dev.attune.services.delivery.crashes;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.services.base.concurrent.BlockingCalls;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Finds the instances on all nodes whose replacements may not have connected yet. Thread-safe. */
public final class RecentDepartures {
    /** The time in which a pod is usually scheduled, and its JVM reads its configuration. */
    private static final long REPLACEMENT_MILLIS = 60_000;

    private final LostConnections local;
    private final BiFunction<String, Bytes, CompletableFuture<Bytes>> peers;

    /** @param peers sends a request to {@link #respond} on another node */
    public RecentDepartures(LostConnections local, BiFunction<String, Bytes, CompletableFuture<Bytes>> peers) {
        this.local = local;
        this.peers = peers;
    }

    /** Leaves out the nodes that do not respond. Blocks. */
    public Set<InstanceRef> list(String environment, Collection<String> otherNodes) {
        Set<InstanceRef> all = new HashSet<>(local.listStopped(environment, REPLACEMENT_MILLIS));
        for (Bytes each : BlockingCalls.gather(otherNodes, node -> peers.apply(node, Bytes.utf8(environment)))
                .values()) all.addAll(List.of(Records.read(each, InstanceRef[].class)));
        return all;
    }

    /** Responds to the request of another node. */
    public Bytes respond(Bytes request) {
        return Records.write(local.listStopped(request.toUtf8(), REPLACEMENT_MILLIS));
    }
}

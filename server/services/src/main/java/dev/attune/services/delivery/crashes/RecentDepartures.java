package dev.attune.services.delivery.crashes;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.rollout.record.InstanceRef;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the instances on all nodes whose replacements may not have connected yet. Thread-safe; never blocks. */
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

    /** Leaves out the nodes that do not respond. */
    public CompletableFuture<Set<InstanceRef>> list(String environment, List<String> otherNodes) {
        CompletableFuture<Stream<InstanceRef>> all =
                CompletableFuture.completedFuture(local.listStopped(environment, REPLACEMENT_MILLIS).stream());
        for (String node : otherNodes)
            all = all.thenCombine(
                    peers.apply(node, Bytes.utf8(environment))
                            .thenApply(response -> Stream.of(Records.read(response, InstanceRef[].class)))
                            .exceptionally(failure -> Stream.empty()),
                    Stream::concat);
        return all.thenApply(instances -> instances.collect(Collectors.toSet()));
    }

    /** Responds to the request of another node. */
    public Bytes respond(Bytes request) {
        return Records.write(local.listStopped(request.toUtf8(), REPLACEMENT_MILLIS));
    }
}

package dev.attune.server.membership;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.session.NodeLoad;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.cluster.Substitutes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The load of all nodes, for clients that choose a node. It asks the other nodes only while clients use the result. Thread-safe. */
public final class NodeLoadCache {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final ClusterOperations cluster;
    private final Executor executor;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private volatile boolean enabled;
    private volatile List<NodeLoad> loads = List.of();
    private volatile long loadedNanos = System.nanoTime() - VALID_NANOS;

    public NodeLoadCache(ClusterOperations cluster, Executor executor) {
        this.executor = executor;
        this.cluster = cluster;
    }

    /** Turns client balancing on. */
    public void enable() {
        enabled = true;
    }

    /** Returns the nodes that serve clients, or none until recent figures have arrived. Never blocks. */
    public List<NodeLoad> get() {
        long age = System.nanoTime() - loadedNanos;
        if (enabled && age > REFRESH_NANOS && refreshing.compareAndSet(false, true))
            CompletableFuture.runAsync(this::refresh, executor).whenComplete((done, failure) -> refreshing.set(false));
        return age < VALID_NANOS ? loads : List.of();
    }

    private void refresh() {
        Map<MemberId, MemberHealth> health = cluster.health();
        ClusterStatus status = cluster.status();
        Membership members = status.log().membership();
        loads = status.members().stream()
                .filter(member -> !member.apiAddress().isEmpty()
                        && members.contains(member.id())
                        && !members.witnesses().contains(member.id()))
                .map(member -> new NodeLoad(
                        member.id().value(),
                        member.apiAddress(),
                        member.placement().dataCenter(),
                        Substitutes.findKeyHolders(member.id(), status, health).isEmpty()
                                ? countInstances(health.get(member.id()))
                                : NodeLoad.UNAVAILABLE))
                .toList();
        loadedNanos = System.nanoTime();
    }

    private static int countInstances(@Nullable MemberHealth health) {
        return health != null && health.upkeep().notReady().isEmpty() ? health.instances() : NodeLoad.UNAVAILABLE;
    }
}

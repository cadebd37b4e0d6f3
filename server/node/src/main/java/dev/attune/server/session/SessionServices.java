package dev.attune.server.session;

import dev.attune.access.Principal;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.NodeLoad;
import dev.attune.model.session.ServerFrame;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.node.autopilot.InstanceMetricSink;
import dev.attune.services.write.publish.FileServices;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The services that sessions delegate to.
 *
 * @param hello supplies this member's current hello frame
 */
public record SessionServices(
        KeyService keys,
        SubscriptionService subscriptions,
        Supplier<ServerFrame.Hello> hello,
        FileServices files,
        Fleet fleet,
        Topology topology,
        MemoryBudget memory,
        Executor workers,
        SessionMetrics metrics) {
    /** Creates services that send no topology notices. */
    public SessionServices(
            KeyService keys,
            SubscriptionService subscriptions,
            Supplier<ServerFrame.Hello> hello,
            FileServices files,
            Fleet fleet) {
        this(
                keys,
                subscriptions,
                hello,
                files,
                fleet,
                new Topology(Optional::empty, List::of, () -> 0, () -> 0),
                MemoryBudget.ofHeap(),
                ForkJoinPool.commonPool(),
                new SessionMetrics());
    }

    /**
     * The facts by which clients choose a node.
     *
     * @param otherLeader the leader's API address, if the leader is another node
     * @param staleMillis the age of the data on a read replica that is cut off, or else 0
     * @param leaderlessMillis the same for a voter without a leader
     */
    public record Topology(
            Supplier<Optional<String>> otherLeader,
            Supplier<List<NodeLoad>> nodes,
            LongSupplier staleMillis,
            LongSupplier leaderlessMillis) {}

    /** The receivers of what instances report through their sessions. */
    public record Fleet(
            InstanceRegistry instances,
            Voters voters,
            InstanceMetricSink metrics,
            BiConsumer<Principal, ClientFrame.StartFailed> startFailures) {
        /** Ignores all reports. */
        public static final Fleet NONE =
                new Fleet(InstanceRegistry.NONE, Voters.NONE, InstanceMetricSink.NONE, (caller, report) -> {});
    }

    /** Creates services that ignore the reports of instances. */
    public SessionServices(
            KeyService keys, SubscriptionService subscriptions, Supplier<ServerFrame.Hello> hello, FileServices files) {
        this(keys, subscriptions, hello, files, Fleet.NONE);
    }
}

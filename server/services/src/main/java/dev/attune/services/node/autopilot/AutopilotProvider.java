package dev.attune.services.node.autopilot;

import dev.attune.consensus.LogStatus;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.write.publish.FileServices;
import dev.attune.signals.series.Steps;
import java.time.Clock;
import java.util.ServiceLoader;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** Creates the {@link Autopilot} of a node. The implementation is listed in {@code META-INF/services}. */
public interface AutopilotProvider {
    /** Returns the provider on the class path. A node does not start without one, because stored policies would have no effect. */
    static AutopilotProvider load() {
        return ServiceLoader.load(AutopilotProvider.class, AutopilotProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("attune-autopilot is not on the class path"));
    }

    /** Called once for each node, by the thread that starts it. */
    Autopilot create(Host host, Sources sources);

    /**
     * The node that runs the autopilot.
     *
     * @param workers runs computations that do not block
     * @param tasks runs each task that waits on a virtual thread; the caller limits their number
     * @param timer runs short tasks that do not block
     * @param status returns the node's view of the log
     * @param steps the intervals in which metrics are aggregated
     */
    record Host(
            Executor workers,
            Executor tasks,
            ScheduledExecutorService timer,
            Supplier<LogStatus> status,
            PeerChannel peers,
            MemoryBudget memory,
            Clock clock,
            Steps steps) {}

    /** The data that the autopilot reads and writes. */
    record Sources(
            Keyspace keyspace,
            FileServices files,
            PolicyTexts policies,
            InstanceDirectory directory,
            InstanceReader instances) {}
}

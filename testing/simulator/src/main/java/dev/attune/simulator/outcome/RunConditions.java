package dev.attune.simulator.outcome;

import java.util.List;
import java.util.Set;

/**
 * The circumstances of a history that its writers and instances do not record.
 *
 * @param nodeFaults the periods in which a node or its network had a fault, or was recovering from one
 * @param earlierSdks the instances that use a released SDK
 */
public record RunConditions(WriteWorkload workload, List<FaultPeriod> nodeFaults, Set<String> earlierSdks) {
    public RunConditions {
        nodeFaults = List.copyOf(nodeFaults);
        earlierSdks = Set.copyOf(earlierSdks);
    }

    /** A period on the clock of the history. */
    public record FaultPeriod(long fromMillis, long untilMillis) {}

    boolean hasNodeFault(RecordedWrite write) {
        return nodeFaults.stream()
                .anyMatch(
                        each -> each.fromMillis <= write.latestEndMillis() && write.startMillis() <= each.untilMillis);
    }
}

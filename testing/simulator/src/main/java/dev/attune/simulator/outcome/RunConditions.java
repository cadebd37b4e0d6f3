package dev.attune.simulator.outcome;

import java.util.List;

/**
 * The circumstances of a history that its writers and instances do not record.
 *
 * @param nodeFaults the periods in which a node or its network had a fault, or was recovering from one
 * @param crashMillis the times at which a simulated node crashed. That excuses only the loss of what the node had in memory
 */
public record RunConditions(WriteWorkload workload, List<FaultPeriod> nodeFaults, List<Long> crashMillis) {
    public RunConditions {
        nodeFaults = List.copyOf(nodeFaults);
        crashMillis = List.copyOf(crashMillis);
    }

    /** A period on the clock of the history. */
    public record FaultPeriod(long fromMillis, long untilMillis) {}

    boolean hasNodeFault(RecordedWrite write) {
        return nodeFaults.stream()
                .anyMatch(
                        each -> each.fromMillis <= write.latestEndMillis() && write.startMillis() <= each.untilMillis);
    }

    boolean mayHaveLostMemory(RecordedWrite write) {
        return hasNodeFault(write)
                || crashMillis.stream()
                        .anyMatch(each -> write.startMillis() <= each && each <= write.latestEndMillis());
    }
}
